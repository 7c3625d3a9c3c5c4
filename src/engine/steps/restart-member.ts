import { dirname, join } from "node:path";
import type { HostAction, HostObservation } from "../../adapters/host/host.ts";
import { silent, withFindings, withMember, type Facts } from "../observe/facts.ts";
import { digestOf } from "../../base/files/digest.ts";
import { configIn } from "../observe/unit-command.ts";
import { installing, withUnit, type UnitFile } from "./install-unit.ts";
import { putText } from "./put-text.ts";
import { relocate, relocated, relocationText, type Relocation } from "./relocation.ts";
import { withReadyApiServer } from "./start-control-plane.ts";
import type { StepBase, StepKind } from "./step.ts";
import { clientUnitsOf } from "../../cluster-file/clients/listed-client.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { filesIn, machine, room, trust, type StepNeed } from "./needs.ts";
import { refusalToSpare } from "./spare-guard.ts";
import { variableFilesIn, variablesFolder } from "../observe/secret-variables.ts";

/** How the member ran before the restart. */
export interface Before {
  readonly config: string;
  readonly version: string;
  /** Digest of the member's unit, when quorate did not start the process; "absent" for a unit of a package. */
  readonly adoptedUnit?: string | undefined;
  /** The member's peer URL in the member list. */
  readonly listedPeerUrl: string;
  /** Path on the host where the earlier unit is kept. */
  readonly kept: string;
}

/**
 * Install a running member's new unit, then stop and start the member. No member gets its new unit earlier: if its host
 * rebooted meanwhile, the member would start with settings that etcd may refuse.
 */
export interface RestartMember extends StepBase<"restart-member"> {
  readonly unit: string;
  /** The new unit; absent when the member keeps the one that it has. */
  readonly file?: UnitFile | undefined;
  readonly config: string;
  readonly version: string;
  /** What changes, for the text of the plan. */
  readonly why: string;
  /** The process reports its digest wrongly, as after a drop-in was removed, so the new one may report the same. */
  readonly keepsDigest?: true | undefined;
  /** How to restore the member if it fails; absent when it cannot be restored. */
  readonly before?: Before | undefined;
  /** Its files move, or get another owner, while it is stopped. Only with `file`; such a restart is never reverted. */
  readonly relocation?: Relocation | undefined;
  /** The operator accepts that the cluster is unavailable meanwhile. */
  readonly downtime: boolean;
  /**
   * The control plane on its node stops and starts with it. An API server without its member lets requests hang, those
   * of kubelet too, which then starts no pod for a minute.
   */
  readonly withControlPlane?: true | undefined;
  /** The API server on its node was ready, and the member is back only when it is ready again. */
  readonly awaitsApiServer?: true | undefined;
}

export type RestartWithUnit = RestartMember & { readonly file: UnitFile };

export const restartMember: StepKind<RestartMember> = {
  kind: "restart-member",
  risk: "restart",
  actsOn: "host",
  needs: needsOfRestart,
  guardedBy: ["cluster", "proposals"],
  process: "restarts",
  disturbs: () => ({ kind: "stop", isBrief: true }),
  // etcd reads its database at the start; gigabytes take minutes.
  timeoutMs: 600_000,
  // A new unit, and a control plane, show in other parts of the host too.
  changes: ({ file, withControlPlane }) =>
    file === undefined && withControlPlane !== true ? ["process", "data"] : undefined,
  restart: (step) => (step.file === undefined ? undefined : { ...step, file: step.file }),
  writes: ({ file }) => (file === undefined ? [] : [file]),
  removes: ({ file }) => file?.dropIns ?? [],
  title({ why, file, withControlPlane, relocation }) {
    const what = withControlPlane === true ? "it and the control plane" : "it";
    const dropIns = (file?.dropIns ?? []).length > 0 ? " (drop-ins set aside)" : "";
    const meanwhile = relocation === undefined ? "" : `; while it is stopped, ${relocationText(relocation)}`;
    return `restart ${what}: ${why}${dropIns}${meanwhile}`;
  },
  guard(step, now) {
    if (step.downtime) return undefined;
    const refusal = refusalToSpare(now, step.member, "restarts");
    if (refusal !== undefined) return refusal;
    const unready = Object.entries(now.members).find(
      ([name, other]) => name !== step.member && other.apiServer === "no",
    );
    if (step.awaitsApiServer === true && unready !== undefined)
      return {
        code: "E_NO_SPARE",
        message: `the API server of ${unready[0]} is not ready, so ${step.member} must stay up`,
      };
    return undefined;
  },
  effect: (step, now) =>
    withMember(renewed(step, step.awaitsApiServer === true ? withReadyApiServer(now, step.member) : now), step.member, {
      ...silent,
      ...(step.withControlPlane === true && { controlPlane: "started" }),
      process: "up",
      config: step.config,
      peer: "yes",
      serving: "yes",
      caughtUp: "yes",
      connected: "yes",
      // The version of a member that did not serve is unknown until it does.
      version: step.version === "" ? (now.members[step.member]?.version ?? "") : step.version,
      storage: now.members[step.member]?.storage ?? "",
      fragmented: now.members[step.member]?.fragmented,
      belowQuota: now.members[step.member]?.belowQuota,
      // The members elect the next leader. Who leads is known only in a cluster of one.
      leader: now.members[step.member]?.leader ?? false,
    }),
  async run(step, context) {
    const { spec, world, hostOf } = context;
    const { member, unit, file, relocation } = step;
    if (file !== undefined && relocation !== undefined) {
      const start = { do: "start", unit } as const;
      await relocate({ member, file, relocation }, context, { stop: [briefStop(unit, spec)], resume: [start] });
      return world.host(member).act([...installing(unit, file, spec), start]);
    }
    return world
      .host(step.member)
      .act([
        ...keepUnit(step, hostOf(step.member)),
        ...(step.file === undefined ? [] : installing(step.unit, step.file, spec)),
        ...(step.withControlPlane === true ? [{ do: "stop-control-plane" as const }] : []),
        ...stopAndStart(step.unit, spec),
        ...(step.withControlPlane === true ? [{ do: "start-control-plane" as const }] : []),
      ]);
  },
};

/** A member on a full disk might not come back. Only the first unit of an adopted member is new to its machine. */
function needsOfRestart({ file }: RestartMember): StepNeed[] {
  const ofUnit = file === undefined ? [] : [trust, ...filesIn("unit")];
  return [...(file?.keepsCopy === true ? [machine] : []), ...ofUnit, room("data", "files")];
}

/** The member has half a minute for transferring leadership and closing its files. */
const briefStop = (unit: string, spec: Spec): HostAction => ({
  do: "stop",
  unit,
  graceSeconds: 30,
  isBrief: true,
  clientUnits: clientUnitsOf(spec),
});

export const stopAndStart = (unit: string, spec: Spec): HostAction[] => [briefStop(unit, spec), { do: "start", unit }];

/** The facts with the new unit. Without a new digest, nothing but this run shows that the member was restarted. */
function renewed({ member, file, keepsDigest, relocation }: RestartMember, now: Facts): Facts {
  const moved =
    relocation === undefined ? now : withMember(relocated(member, relocation, now), member, { data: "ours" });
  const installed = file === undefined ? moved : withUnit(member, file, moved);
  if (file !== undefined && keepsDigest !== true) return installed;
  return withFindings(installed, { restarted: [...new Set([...(now.found?.restarted ?? []), member])].sort() });
}

/**
 * Keep the unit that the member runs with, so that the member can be restored if it fails with the new one. The secret
 * values that only the unit before it has read are removed.
 */
function keepUnit({ before, file }: RestartMember, host: HostObservation | undefined): HostAction[] {
  if (before === undefined || file === undefined || host?.reach !== "reachable") return [];
  const text = host.texts[file.path];
  // After a killed run, the unit on disk may be newer than the process. The unit of the process has been kept already.
  if (text === undefined || !isUnitOf(text, before)) return [];
  const unused = variableFilesIn(host.texts[before.kept] ?? "")
    .filter((old) => !text.includes(old.file) && !file.text.includes(old.file))
    .map((old): HostAction => ({ do: "remove", path: join(variablesFolder(dirname(before.kept)), old.file) }));
  return [...unused, putText({ ...file, path: before.kept, mode: "0600", text })];
}

/** Whether a process was started with this unit. Only units that quorate wrote name their configuration's digest. */
export const isUnitOf = (text: string, { config, adoptedUnit }: Before): boolean =>
  adoptedUnit === undefined ? configIn(text) === config : digestOf(text) === adoptedUnit;
