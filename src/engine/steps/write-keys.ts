import { namesText } from "../../base/errors/advice.ts";
import { count } from "../../base/errors/count.ts";
import { invariant } from "../../base/errors/errors.ts";
import { canAgree } from "../observe/quorum.ts";
import type { StepBase, RequestKind } from "./step.ts";

/** What a plan and the journal contain of keys that are written. */
export interface KeySummary {
  readonly source: string;
  readonly prefix: string;
  readonly created: number;
  readonly overwritten: number;
  readonly deleted: number;
  /** Identifies the differences that were shown. */
  readonly digest: string;
}

/** Create, overwrite and delete keys through one member. */
export interface WriteKeys extends StepBase<"write-keys">, KeySummary {}

function titleOf({ created, overwritten, deleted }: KeySummary): string {
  const amounts = { create: created, overwrite: overwritten, delete: deleted };
  const changes = Object.entries(amounts).filter(([, amount]) => amount > 0);
  return namesText(changes.map(([verb, amount]) => `${verb} ${count(amount, "key")}`)) || "leave all keys as they are";
}

export const writeKeys: RequestKind<WriteKeys> = {
  kind: "write-keys",
  risk: "data",
  actsOn: "cluster",
  needsNoHost: true,
  guardedBy: ["cluster"],
  timeoutMs: 30_000,
  title: titleOf,
  onlyAdds: ({ overwritten, deleted }) => overwritten + deleted === 0,
  final: ({ overwritten, deleted }) =>
    overwritten + deleted > 0 ? "values that are overwritten or deleted, at the next compaction" : undefined,
  guard: (_step, now) =>
    canAgree(now) ? undefined : { code: "E_NO_QUORUM", message: "the cluster has no quorum, so it cannot write" },
  effect: ({ digest }, now) => ({ ...now, keysWritten: digest }),
  async run({ member }, { world, urlOf, progress }) {
    invariant(world.keyWriter !== undefined, "a plan that writes keys is applied by applyKeys");
    await world.keyWriter.write(world.cluster.member(urlOf(member)), (done, total) => progress(done, total, "keys"));
  },
};
