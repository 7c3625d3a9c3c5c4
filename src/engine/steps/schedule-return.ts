import { posix } from "node:path";
import type { HostAction } from "../../adapters/host/host.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { withFindings } from "../observe/facts.ts";
import { dataOf, guardFault, type FaultStep } from "./fault.ts";
import type { MoveAside } from "./move-aside.ts";
import type { RestartMember } from "./restart-member.ts";
import type { FaultActions, StepKind } from "./step.ts";

/**
 * Before a drill stops a member: its host puts it back by itself, unless the drill keeps postponing that. The drill
 * cancels it once the member is removed.
 */
export interface ScheduleReturn
  extends FaultStep<"schedule-return">, Pick<RestartMember, "unit" | "withControlPlane" | "awaitsApiServer"> {
  /** What the drill is going to set aside. Empty: the member stays away until a spare has its place. */
  readonly moves: MoveAside["moves"];
}

/** Seconds without a word from quorate after which the host acts. */
export const returnSeconds = 30;

/** Directories that a move has made only to hold what it sets aside. */
export const asideParents = (moves: MoveAside["moves"]): string[] => [
  ...new Set(moves.flatMap(({ path, to }) => (posix.basename(path) === posix.basename(to) ? posix.dirname(to) : []))),
];

export function returnOf({ unit, moves, withControlPlane }: ScheduleReturn): HostAction[] {
  return [
    ...moves.toReversed().map(({ path, to }): HostAction => ({ do: "move-back", path, from: to })),
    ...asideParents(moves).map((path): HostAction => ({ do: "remove", path, ifEmpty: true })),
    { do: "start", unit },
    ...(withControlPlane === true ? [{ do: "start-control-plane" } as const] : []),
  ];
}

const fault = (step: ScheduleReturn, spec: Spec): FaultActions => ({
  data: dataOf(step, spec),
  begin: [],
  undo: returnOf(step),
});

export const scheduleReturn: StepKind<ScheduleReturn> = {
  kind: "schedule-return",
  risk: "none",
  actsOn: "host",
  guardedBy: ["cluster", "proposals"],
  timeoutMs: 30_000,
  title: () => `let the host bring the member back if quorate is gone for ${returnSeconds} s before removing it`,
  guard: guardFault,
  effect: ({ member }, now) => withFindings(now, { drilled: member }),
  fault,
  // A stop has a grace period, in which the host's shell takes no other call.
  run: (step, { world }) =>
    world.host(step.member).act([{ do: "schedule-undo", undo: returnOf(step), seconds: 2 * returnSeconds }]),
};
