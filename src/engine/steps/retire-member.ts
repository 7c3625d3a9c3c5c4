import { silent, withMember } from "../observe/facts.js";
import { markerPath, type HostAction } from "../../adapters/host/host.js";
import { bringBack, returnable } from "./drop-ins.js";
import { unlinking } from "./put-links.js";
import type { StepBase, StepContext, StepKind } from "./step.js";
import { clientUnitsOf } from "../../cluster-file/clients/listed-client.js";
import { configIn } from "../observe/unit-command.js";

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
  /** A listed client needs the unit, so its file stays. */
  readonly keepsUnit?: true;
}

export const retireMember: StepKind<RetireMember> = {
  kind: "retire-member",
  risk: "data",
  disturbs: ({ keepsUnit }) => (keepsUnit === true ? { kind: "stop", isBrief: true } : { kind: "stop", isFinal: true }),
  actsOn: "host",
  guardedBy: ["cluster"],
  removes: ({ links = {} }) => Object.keys(links),
  timeoutMs: 60_000,
  title({ moves, lacksKeys }) {
    const keys =
      lacksKeys === "not-installed" ? "; TLS keys that quorate did not install stay there, and stay valid" : "";
    return `clear the host: stop and disable the unit, move the data to ${moves[0]?.to ?? "nowhere"}${keys}`;
  },
  final: ({ trust, lacksKeys }) =>
    lacksKeys === undefined ? `the TLS keys in ${trust}; keys and copies in other places stay valid` : undefined,
  guard(step, now) {
    if (now.members[step.member]?.listed !== "started") return undefined;
    return { code: "E_MEMBERSHIP", message: `${step.member} is still a member of the cluster` };
  },
  effect(step, now) {
    const member = now.members[step.member];
    const moved = new Set([...step.moves.map(({ path }) => path), step.trust]);
    const directories = Object.fromEntries(
      Object.entries(member?.directories ?? {}).filter(([path]) => !moved.has(path)),
    );
    return withMember(now, step.member, {
      ...silent,
      directories,
      process: "stopped",
      config: "",
      peer: "unknown",
      ...(step.keepsUnit !== true && { unit: "absent" }),
      enabled: "no",
      data: "absent",
      trust: "none",
      list: undefined,
      marker: "no",
      markedElsewhere: undefined,
      links: undefined,
      ...(step.keepsUnit !== true && { setAside: undefined }),
    });
  },
  run(step, context) {
    const { member, moves, trust, state, links } = step;
    return context.world
      .host(member)
      .act([
        ...(step.keepsUnit === true ? stoppingUnit(step, context) : removingUnit(step, context)),
        ...moves.map(({ path, to }): HostAction => ({ do: "move-aside", path, to })),
        ...unlinking(links),
        { do: "remove", path: trust },
        { do: "remove", path: markerPath(state) },
        ...(step.keepsUnit === true ? startingDependents(step, context) : []),
      ]);
  },
};

const removingUnit = (
  { member, unit, unitPath, dropIns = [] }: RetireMember,
  { hostOf }: StepContext,
): HostAction[] => [
  { do: "stop", unit, graceSeconds: 15, isFinal: true },
  { do: "disable", unit },
  { do: "remove", path: unitPath },
  ...bringBack(unitPath, returnable(unitPath, dropIns, hostOf(member))),
  { do: "reload-units" },
];

const stoppingUnit = ({ unit }: RetireMember, { spec }: StepContext): HostAction[] => [
  { do: "stop", unit, graceSeconds: 15, isBrief: true, clientUnits: clientUnitsOf(spec) },
  { do: "disable", unit },
];

/** systemd skips quorate's own unit when it has no data, so its start brings back only the units that stopped with it. */
function startingDependents({ member, unit, unitPath }: RetireMember, { hostOf }: StepContext): HostAction[] {
  const host = hostOf(member);
  return host?.reach === "reachable" && configIn(host.texts[unitPath] ?? "") !== undefined
    ? [{ do: "start", unit }]
    : [];
}
