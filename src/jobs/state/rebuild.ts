/**
 * Rebuild an operator's lost records from the hosts. The CA's key was only on the lost machine, so it stays lost:
 * quorate uses a member's own certificate as its client certificate until the CA is replaced. That one has no role in
 * etcd, and the change of the CA needs none.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { Reachable } from "../../adapters/host/host.ts";
import { restoreTrust } from "../../adapters/pki/restore.ts";
import type { SetFiles } from "../../adapters/pki/sets.ts";
import { memberFilesOf } from "../../adapters/pki/trust-files.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import { adviceWord, byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { ifThere } from "../../base/files/if-there.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { pullRecords } from "../../engine/apply/exchange-records.ts";
import { readMarker } from "../../engine/observe/member-marker.ts";
import { trustPaths } from "../../engine/observe/question.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { journalsOfHosts } from "../run/journals.ts";
import { whileLocked } from "../run/locking.ts";
import { observeHosts } from "../run/survey/observe-hosts.ts";

export interface Rebuilt {
  readonly clusterId: string;
  /** Members whose hosts were read. */
  readonly read: readonly string[];
  /** Members whose hosts could not be read, and why. */
  readonly unread: readonly { readonly member: string; readonly why: string }[];
  /** The member whose certificate quorate uses as a client; undefined when it needs none of theirs. */
  readonly clientOf: string | undefined;
  /** Names of the runs whose journals were found. */
  readonly runs: readonly string[];
}

type Found = { readonly member: MemberSpec; readonly clusterId: string; readonly isAdopted: boolean };

type MemberSet = { readonly name: string; readonly files: SetFiles };

export interface RebuildRecordsOptions {
  /** Is asked before a member's key is copied from its host to this machine. It throws unless the operator agrees. */
  readonly consentToKey?: ((cluster: string) => Promise<void>) | undefined;
}

/** `quorate state rebuild`. It holds the cluster's lock. */
export const rebuild = (context: Context, { consentToKey }: RebuildRecordsOptions = {}): Promise<Rebuilt> =>
  context.inWorld({}, async (spec, world) => {
    if (spec.tls !== undefined && !platformKeeps(spec, "certificates")) await consentToKey?.(spec.name);
    return whileLocked(spec, world, context.command, () => rebuildRecords(spec, world));
  });

/**
 * Read the hosts and write the records. Nothing on a host is changed.
 * @throws QuorateError E_STATE_EXISTS; E_STATE_HOSTS when the hosts do not all have the same cluster ID and CA
 */
export async function rebuildRecords(spec: Spec, world: World): Promise<Rebuilt> {
  await demandNoRecords(spec);
  const hosts = await observeHosts(spec, world);
  const unread = Object.entries(hosts).flatMap(([member, host]) =>
    host.reach === "unreachable" ? [{ member, why: host.error.message }] : [],
  );
  const found = spec.members.flatMap((member): Found[] => {
    const host = hosts[member.name];
    if (host?.reach !== "reachable") return [];
    const clusterId = clusterIdOn(host);
    const isAdopted = readMarker(host.marker)?.adopted !== undefined;
    return clusterId === undefined ? [] : [{ member, clusterId, isAdopted }];
  });
  const saidIds = found.map(({ member, clusterId: id }) => [member.name, id] as const);
  const clusterId = theOneOf(spec, "cluster", saidIds);
  const sets =
    spec.tls === undefined || platformKeeps(spec, "certificates")
      ? []
      : (await Promise.all(found.map((one) => setOf(spec, world, one)))).filter((set) => set !== undefined);
  if (sets.length > 0) {
    const saidCas = sets.map(({ name, files }) => [name, files["ca.pem"] ?? ""] as const);
    theOneOf(spec, "CA", saidCas);
  }
  const journals = await journalsOfHosts({ ...spec, members: found.map(({ member }) => member) }, world);
  if (sets.length > 0) await restoreTrust(spec, sets);
  for (const [run, text] of journals) await world.ledger.append(run, text.trimEnd().split("\n"));
  await world.ledger.recordKnownMembers(spec.members);
  const formed: Formed = { clusterId, at: new Date(world.clock.now()).toISOString() };
  await world.ledger.recordFormed(formed);
  await pullRecords(
    { spec, world },
    found.map(({ member }) => member.name),
  );
  // With the key of a supplied CA, quorate issues its own certificate at once.
  const isBorrowed = sets.length > 0 && (await world.authority.client())?.isBorrowed === true;
  return {
    clusterId,
    unread,
    clientOf: isBorrowed ? sets[0]?.name : undefined,
    read: found.map(({ member }) => member.name),
    runs: [...journals.keys()],
  };
}

/** The content of the member marker or, without one, of the member's data. */
const clusterIdOn = ({ marker, data }: Reachable): string | undefined =>
  readMarker(marker)?.clusterId ?? (data.kind === "member" ? data.clusterId : undefined);

async function demandNoRecords(spec: Spec): Promise<void> {
  const names = (await ifThere(readdir(spec.stateDir))) ?? [];
  // Every command copies the login of kubeadm's nodes, also this one.
  const records = [...(platformKeeps(spec, "certificates") ? [] : ["pki"]), "formed.json", "roster.json"];
  if (!names.some((name) => records.includes(name))) return;
  throw new QuorateError("E_STATE_EXISTS", `there are records of ${spec.name} in ${spec.stateDir}`, {
    where: spec.stateDir,
    remedies: [
      byHand`${quorate("state", "rebuild")} is for a machine without records of the cluster; to rebuild the records anyway, first move ${adviceWord(spec.stateDir)} away`,
    ],
  });
}

/** The value that all hosts have in common. @throws QuorateError E_STATE_HOSTS when there is none */
function theOneOf(spec: Spec, what: string, said: readonly (readonly [member: string, value: string])[]): string {
  const [first, ...others] = [...new Set(said.map(([, value]) => value))];
  if (first !== undefined && others.length === 0) return first;
  const message =
    first === undefined
      ? `no host of ${spec.name} that could be read has been part of a cluster`
      : `the hosts of ${spec.name} do not have the same ${what}`;
  throw new QuorateError("E_STATE_HOSTS", message, {
    found: said.map(([member, value]) => `${member}: ${value}`).join(", "),
  });
}

/** @returns undefined for an adopted member before its first change; the cluster file names its CA and login */
async function setOf(spec: Spec, world: World, { member, isAdopted }: Found): Promise<MemberSet | undefined> {
  const memberFiles = memberFilesOf(spec.tls);
  const paths = memberFiles.map((name) => join(trustPaths(spec, member).live, name));
  const texts = await readFiles(world, member, paths);
  if (isAdopted && texts.every((text) => text === "")) return undefined;
  const missing = memberFiles.findIndex((_name, index) => texts[index] === "");
  if (missing >= 0)
    throw new QuorateError("E_STATE_HOSTS", `${member.name} has no ${memberFiles[missing]} of ${spec.name}`, {
      where: paths[missing] ?? "",
    });
  return { name: member.name, files: Object.fromEntries(memberFiles.map((name, index) => [name, texts[index] ?? ""])) };
}

/** @returns the content of each file; "" for one that is not there */
async function readFiles(world: World, member: MemberSpec, paths: readonly string[]): Promise<string[]> {
  const texts: string[] = paths.map(() => "");
  await world
    .host(member.name)
    .act(
      paths.map((path, index) => ({ do: "read-file" as const, path, answer: (text: string) => (texts[index] = text) })),
    );
  return texts;
}
