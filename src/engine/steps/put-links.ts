import type { HostAction } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

export interface LinkChange {
  readonly path: string;
  /** Where quorate's link leads now; absent when nothing is there. */
  readonly from?: string | undefined;
  /** Absent: the link is removed. */
  readonly to?: string | undefined;
}

/** Create, redirect or remove the links of `paths.links`. Anything else that is there by then stays as it is. */
export interface PutLinks extends StepBase<"put-links"> {
  readonly changes: readonly LinkChange[];
}

export const putLinks: StepKind<PutLinks> = {
  kind: "put-links",
  risk: "none",
  sign: ({ changes }) => (changes.every(({ from }) => from === undefined) ? "+" : "~"),
  actsOn: "host",
  timeoutMs: 20_000,
  removes: ({ changes }) => changes.filter(({ to }) => to === undefined).map(({ path }) => path),
  title({ changes }) {
    const linked = changes.filter(({ to }) => to !== undefined).map(({ path }) => path);
    const removal = linked.length < changes.length ? ["remove the symlinks that `paths.links` no longer names"] : [];
    return [
      ...(linked.length > 0
        ? [`set ${linked.length === 1 ? "the symlink" : "the symlinks"} ${linked.join(", ")}`]
        : []),
      ...removal,
    ].join("; ");
  },
  effect({ member, changes }, now) {
    const changed = { ...now.members[member]?.links, ...Object.fromEntries(changes.map(({ path, to }) => [path, to])) };
    const left = Object.entries(changed).flatMap(([path, to]) => (to === undefined ? [] : [[path, to] as const]));
    return withMember(now, member, { links: left.length === 0 ? undefined : Object.fromEntries(left) });
  },
  run: ({ member, changes }, { world }) =>
    world.host(member).act(changes.map((change) => ({ do: "swap-link", ...change }))),
};

/** @param links targets by path, as in the facts */
export const unlinking = (links: Readonly<Record<string, string>> = {}): HostAction[] =>
  Object.entries(links).map(([path, from]) => ({ do: "swap-link", path, from }));
