import { silent, withMember } from "../observe/facts.ts";
import { markerPath, type HostAction } from "../../adapters/host/host.ts";
import { logCondition } from "../../adapters/host/places/systemd/unit-lines.ts";
import { bringBack, returnable } from "./drop-ins.ts";
import { vacatedBy } from "./move-aside.ts";
import { unlinking } from "./put-links.ts";
import type { StepBase, StepContext, StepKind } from "./step.ts";
import { clientUnitsOf } from "../../cluster-file/clients/listed-client.ts";
import { notice } from "../../base/files/notice.ts";
import { putText } from "./put-text.ts";
import { filesIn, writable } from "./needs.ts";
import { variablesFolder } from "../observe/secret-variables.ts";

/**
 * Clean up the host of a removed member: stop and disable its unit, delete the keys that quorate has installed, and keep
 * its data under another name.
 */
export interface RetireMember extends StepBase<"retire-member"> {
  readonly unit: string;
  readonly unitPath: string;
  readonly moves: readonly { readonly path: string; readonly to: string }[];
  /** Folder of the certificates and keys. */
  readonly trust: string;
  /** That folder has no keys: the cluster has no TLS, or quorate has not installed them, as after an adoption. */
  readonly lacksKeys?: "no-tls" | "not-installed" | undefined;
  readonly state: string;
  /** Targets of quorate's links there, by path. */
  readonly links?: Readonly<Record<string, string>> | undefined;
  /** Drop-ins that quorate set aside when it replaced the unit; they are restored. */
  readonly dropIns?: readonly string[] | undefined;
  /** A listed client may need the unit, so its file stays. systemd skips it while this directory of its WAL is empty. */
  readonly keepsUnit?: { readonly logFolder: string };
  /** An earlier run has cleared the host, and has kept the unit. */
  readonly hasOnlyUnit?: true;
}

export const retireMember: StepKind<RetireMember> = {
  kind: "retire-member",
  risk: "data",
  disturbs: ({ keepsUnit }) =>
    keepsUnit !== undefined ? { kind: "stop", isBrief: true } : { kind: "stop", isFinal: true },
  actsOn: "host",
  needs: () => [...filesIn(), ...writable("data", "unit", "certificates")],
  guardedBy: ["cluster"],
  removes: ({ links = {} }) => Object.keys(links),
  timeoutMs: 60_000,
  title({ moves, lacksKeys, keepsUnit, hasOnlyUnit }) {
    if (hasOnlyUnit === true) return "remove the unit, which is all that is left of the member";
    const keys =
      lacksKeys === "not-installed" ? "; TLS keys that quorate did not install stay there, and stay valid" : "";
    const kept = keepsUnit === undefined ? "" : " but keep its file for clients that require it";
    return `clear the host: stop and disable the unit${kept}, move the data to ${moves[0]?.to ?? "nowhere"}${keys}`;
  },
  final: ({ trust, lacksKeys }) =>
    lacksKeys === undefined ? `the TLS keys in ${trust}; keys and copies in other places stay valid` : undefined,
  guard(step, now) {
    if (now.members[step.member]?.listed !== "started") return undefined;
    return { code: "E_MEMBERSHIP", message: `${step.member} is still a member of the cluster` };
  },
  effect(step, now) {
    const member = now.members[step.member];
    const moved = new Set([...vacatedBy(step.moves), step.trust]);
    const directories = Object.fromEntries(
      Object.entries(member?.directories ?? {}).filter(([path]) => !moved.has(path)),
    );
    return withMember(now, step.member, {
      ...silent,
      directories,
      process: "stopped",
      config: "",
      peer: "unknown",
      ...(step.keepsUnit === undefined && { unit: "absent" }),
      enabled: "no",
      data: "absent",
      trust: "none",
      list: undefined,
      marker: "no",
      markedElsewhere: undefined,
      links: undefined,
      ...(step.keepsUnit === undefined && { setAside: undefined }),
    });
  },
  run(step, context) {
    const { member, unit, moves, trust, state, links, keepsUnit } = step;
    return context.world.host(member).act([
      ...(keepsUnit === undefined ? removingUnit(step, context) : stoppingUnit(step, keepsUnit.logFolder, context)),
      ...moves.map(({ path, to }): HostAction => ({ do: "move-aside", path, to })),
      ...unlinking(links),
      { do: "remove", path: trust },
      { do: "remove", path: variablesFolder(state) },
      { do: "remove", path: markerPath(state) },
      // systemd skips the unit now, so this starts only what has stopped with it.
      ...(keepsUnit === undefined ? [] : [{ do: "start", unit } as const]),
    ]);
  },
};

function removingUnit({ member, unit, unitPath, dropIns = [] }: RetireMember, { hostOf }: StepContext): HostAction[] {
  const host = hostOf(member);
  const present = host?.reach === "reachable" ? (host.service.dropIns ?? []) : [];
  return [
    { do: "stop", unit, graceSeconds: 15, isFinal: true },
    { do: "disable", unit },
    { do: "remove", path: unitPath },
    ...present.filter((path) => path === conditionPath(unitPath)).map((path): HostAction => ({ do: "remove", path })),
    ...bringBack(unitPath, returnable(unitPath, dropIns, host)),
    { do: "reload-units" },
  ];
}

/** A client's start would start the unit too, and etcd would then bootstrap an empty cluster at the old address. */
function stoppingUnit({ unit, unitPath }: RetireMember, logFolder: string, { spec }: StepContext): HostAction[] {
  const ofRoot = { owner: "root", group: "root" };
  // It is one of the conditions of quorate's own unit, should the host get a member again. A unit that is stopped has
  // no automatic restart, which would skip it.
  const text = `# ${notice}\n[Unit]\n${logCondition(logFolder)}\n`;
  return [
    { do: "stop", unit, graceSeconds: 15, isBrief: true, clientUnits: clientUnitsOf(spec) },
    { do: "disable", unit },
    { do: "make-directory", path: `${unitPath}.d`, mode: "0755", ...ofRoot },
    putText({ path: conditionPath(unitPath), mode: "0644", ...ofRoot, text }),
    { do: "reload-units" },
  ];
}

const conditionPath = (unitPath: string): string => `${unitPath}.d/quorate-removed.conf`;
