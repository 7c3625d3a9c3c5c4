/** What a case of the outside judge consists of. It is plain data, so that one that has failed can be stored. */
import type { Damage } from "../harness/damage.ts";

/** Members are named by their index. */
type Members = readonly number[];

export type Part = "member" | "member/wal" | "member/snap/db";

export type Change =
  | "force a new cluster"
  | "another name"
  | "the next member's name"
  | "another client port"
  | "another peer port"
  | "a wrong advertised URL"
  | "an empty data folder"
  | "no data and no peers";

export type Transaction = "open-ended" | "nested" | "refused";

/**
 * "give up" is a recovery without these members. With "return apart" they reach each other, and the rest only after
 * "reconnect".
 */
export interface OfHosts {
  readonly kind: "power off" | "give up" | "return apart" | "reconnect";
  readonly members: Members;
}

export type Primitive =
  | OfHosts
  /** Its data has been on a disk of its own from the beginning. */
  | { readonly kind: "unmount"; readonly members: Members; readonly starts: boolean }
  | { readonly kind: "kill" | "pause" | "restart" | "remove"; readonly members: Members }
  | { readonly kind: "damage"; readonly members: Members; readonly damage: Damage; readonly starts: boolean }
  | { readonly kind: "copy" | "swap"; readonly members: Members; readonly part: Part; readonly starts: boolean }
  | {
      readonly kind: "restore";
      readonly members: Members;
      /** The first member gets this snapshot, from 0 to 2. With `each`, the others get the following ones. */
      readonly snapshot: number;
      readonly each: boolean;
      readonly peers: "all" | "itself" | "default";
    }
  | { readonly kind: "change"; readonly members: Members; readonly change: Change }
  | { readonly kind: "drop"; readonly members: Members; readonly traffic: "peer" | "client" }
  /** One byte of a value changes in the database of the leader, or of a follower, while it runs. */
  | { readonly kind: "flip"; readonly of: "leader" | "follower" }
  /** Through the first of the members. */
  | { readonly kind: "transact"; readonly members: Members; readonly transaction: Transaction }
  | { readonly kind: "fill" }
  | { readonly kind: "proxy" | "balancer" };

export type Of<Kind> = Primitive & { readonly kind: Kind };

/** With `writes`, a client then offers a new key to every member. */
export type Disturbance = Primitive & { readonly writes: boolean };

/** "none" is no verb of the case's own choice: the operator does what doctor advises. */
export type Act =
  | { readonly verb: "none" | "recover" }
  | { readonly verb: "rebuild"; readonly member: number; readonly force: boolean }
  /** Without `restores`, a restore follows only when the newest backup lacks keys. */
  | { readonly verb: "backup"; readonly restores: boolean }
  | Repair;

/** It runs with `--yes` alone, and then with the cluster's name. "replace" gives the member's place to a new one. */
export interface Repair {
  readonly verb: "repair";
  readonly by: "doctor" | "recover" | "rebuild" | "replace";
  readonly member: number;
}

/** The sound cluster that a case begins with. */
export interface Layout {
  readonly version: string;
  readonly size: number;
  /** Entries between two Raft snapshots; by default the history is too short for one. */
  readonly snapshotCount?: number | undefined;
  /** With TLS and a login. */
  readonly isSecured?: boolean | undefined;
  /** On the lab's hosts, where `quorate serve` heals before the act, and has a spare. Otherwise as local processes. */
  readonly heals?: boolean | undefined;
}

export interface TruthCase extends Layout {
  readonly seed: number;
  readonly disturbances: readonly Disturbance[];
  /** How quorate is pointed at the cluster: its file, or the endpoints of all members, of the first, or of a front. */
  readonly access: "file" | "all" | "first" | "front";
  readonly act: Act;
}

export const nameOf = (member: number): string => `m${member}`;

export const dropsTraffic = (one: TruthCase): boolean => one.disturbances.some(({ kind }) => kind === "drop");

function describePrimitive(one: Primitive): string {
  if (one.kind === "flip") return `change a byte of a value on a ${one.of}`;
  if (!("members" in one)) return one.kind === "fill" ? "fill the quota" : `add a ${one.kind}`;
  const names = one.members.map(nameOf);
  const stays = "starts" in one && !one.starts ? ", left stopped" : "";
  switch (one.kind) {
    case "damage":
      return `${one.damage} on ${names.join("+")}${stays}`;
    case "copy":
      return `copy ${one.part} from ${names[0]} to ${names.slice(1).join("+")}${stays}`;
    case "swap":
      return `swap ${one.part} among ${names.join("+")}${stays}`;
    case "restore":
      return `restore ${names.join("+")} from snapshot ${one.snapshot}${one.each ? " on" : ""} (peers: ${one.peers})`;
    case "change":
      return `${one.change} for ${names.join("+")}`;
    case "unmount":
      return `unmount the disk of ${names.join("+")}${stays}`;
    case "transact":
      return `${one.transaction} transaction through ${names[0]}`;
    case "drop":
      return `drop ${one.traffic} traffic of ${names.join("+")}`;
    default:
      return `${one.kind} ${names.join("+")}`;
  }
}

function describeAct(act: Act): string {
  const named = ["rebuild", "replace"];
  if (act.verb === "none") return "doctor's advice";
  if (act.verb === "repair") return `unasked ${act.by}${named.includes(act.by) ? ` ${nameOf(act.member)}` : ""}`;
  if (act.verb === "rebuild") return `rebuild ${nameOf(act.member)}${act.force ? " --force" : ""}`;
  return act.verb === "backup" && act.restores ? "backup, restore" : act.verb;
}

export function describeCase(one: TruthCase): string {
  const steps = one.disturbances.map((step) => `${describePrimitive(step)}${step.writes ? ", write" : ""}`);
  const extras = [
    one.snapshotCount !== undefined && "Raft snapshots",
    one.isSecured === true && "TLS and a login",
    one.heals === true && "healing",
  ].filter(Boolean);
  const cluster = `${one.size} of etcd ${one.version}${extras.length === 0 ? "" : ` with ${extras.join(", ")}`}`;
  return `${cluster} | ${steps.join("; ")} | by ${one.access} | ${describeAct(one.act)}`;
}
