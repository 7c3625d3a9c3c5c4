import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand, joined } from "../../base/errors/advice.ts";
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { withFindings } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";

/**
 * Advance a fenced cluster past the revisions that clients may have got from lost members, and compact, so that
 * watchers read everything again. A running etcd has no call for this, so one key is written repeatedly and deleted.
 */
export interface BumpRevision extends StepBase<"bump-revision"> {
  /** Decimal. */
  readonly to: string;
}

const key = "\0quorate/bump-revision";
const batch = 500;
/** Milliseconds. */
const deadline = 600_000;

export const bumpRevision: StepKind<BumpRevision> = {
  kind: "bump-revision",
  risk: "data",
  actsOn: "cluster",
  timeoutMs: 30_000,
  title: ({ to }) => `raise the revision to ${to}, and compact the history`,
  final: () => "earlier revisions; the copy has them",
  effect: (_step, now) => withFindings(now, { bumped: true }),
  run: ({ member, to }, context) =>
    advance(context.world.cluster.member(context.urlOf(member)), BigInt(to)).catch((error: unknown) => {
      throw new QuorateError("E_CHANGE_REFUSED", `the revision was not advanced: ${asEtcdError(error).message}`, {
        where: member,
        remedies: [again, joined("; ", byHand`with an alarm that rejects writes, add --bump-revision 0`)],
      });
    }),
};

async function advance(member: Member, to: bigint): Promise<void> {
  const { kv } = await member.keys();
  const total = Number(to - (await member.status(deadline)).revision);
  for (let done = 0; done < total; done += batch) {
    await Promise.all(Array.from({ length: Math.min(batch, total - done) }, () => kv.put(key, "", {}, { deadline })));
  }
  await kv.deleteRange(key);
  if (!(await member.isCompacted(to, deadline))) await member.compact(to, deadline);
}
