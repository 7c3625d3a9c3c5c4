import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, writable } from "./needs.ts";

/** Rename data that is in the way. Planned only for members that the operator names; nothing is deleted. */
export interface MoveAside extends StepBase<"move-aside"> {
  /** The data folder, and the folder of the write-ahead log if it is a separate one. */
  readonly moves: readonly { readonly path: string; readonly to: string }[];
}

/** The paths that no longer exist afterwards. A mount point stays, since only its content moves. */
export const vacatedBy = (moves: MoveAside["moves"]): string[] =>
  moves.filter(({ path, to }) => !to.startsWith(`${path}/`)).map(({ path }) => path);

export const moveAside: StepKind<MoveAside> = {
  kind: "move-aside",
  risk: "data",
  actsOn: "host",
  needs: () => [...filesIn(), ...writable("data")],
  guardedBy: ["host"],
  timeoutMs: 30_000,
  title: ({ moves }) => moves.map(({ path, to }) => `move ${path} aside to ${to}`).join(" and "),
  guard(step, now) {
    if (now.members[step.member]?.process !== "up") return undefined;
    return { code: "E_REFUSED", message: `${step.member} runs; its data cannot be moved` };
  },
  effect(step, now) {
    const kept = Object.entries(now.members[step.member]?.directories ?? {}).filter(
      ([folder]) => !vacatedBy(step.moves).includes(folder),
    );
    return withMember(now, step.member, { data: "absent", dataOf: undefined, directories: Object.fromEntries(kept) });
  },
  run: (step, { world }) => world.host(step.member).act(step.moves.map((move) => ({ do: "move-aside", ...move }))),
};
