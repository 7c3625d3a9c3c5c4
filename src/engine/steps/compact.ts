import { EtcdError, ifEtcdFails, isRewriteAt, type Member } from "../../adapters/etcd/cluster.ts";
import { etcdErrorName } from "../../adapters/etcd/keys/error-names.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { hazardNamed } from "../../base/versions/hazards.ts";
import { canAgree } from "../observe/quorum.ts";
import { callDeadline } from "./ask-cluster.ts";
import type { StepBase, RequestContext, RequestKind } from "./step.ts";

/** Compact history up to a revision, on every member. Earlier revisions can no longer be read or watched. */
export interface Compact extends StepBase<"compact"> {
  /** The first of `members`; errors name this member. */
  readonly member: string;
  /** Decimal. This revision itself can still be read afterwards. */
  readonly revision: string;
  /** All members that serve. Each has compacted its own database when the step ends. */
  readonly members: readonly string[];
  /** The changes of the revision could not be read, and the operator has accepted that it may be a rewrite. */
  readonly isUnread?: boolean;
}

/** Milliseconds: removing 60,000 superseded revisions took 4 s, and a database may have a thousand times as many. */
const deadline = 1_800_000;

export const compact: RequestKind<Compact> = {
  kind: "compact",
  risk: "data",
  actsOn: "cluster",
  needsNoHost: true,
  guardedBy: ["cluster"],
  timeoutMs: 30_000,
  title: (step) => `compact history up to revision ${step.revision}`,
  final: (step) => `what was superseded before revision ${step.revision}`,
  guard(_step, now) {
    if (canAgree(now)) return undefined;
    return { code: "E_NO_QUORUM", message: "the cluster has no quorum, so it cannot compact" };
  },
  effect(step, now) {
    const known = BigInt(now.compactedTo ?? "0");
    return known >= BigInt(step.revision) ? now : { ...now, compactedTo: step.revision };
  },
  /** The first member compacts for all. Each of the others refuses, once its own database has finished. */
  async run({ revision, members, isUnread }, context) {
    for (const [index, name] of members.entries())
      await compactAt(context, context.urlOf(name), BigInt(revision), name, index === 0 && isUnread !== true);
  },
};

async function compactAt(
  { world }: RequestContext,
  url: string,
  to: bigint,
  where: string,
  checksRevision: boolean,
): Promise<void> {
  const member: Member = world.cluster.member(url);
  try {
    // The survey has chosen a safe revision, but a restore may have replaced the history since.
    if (checksRevision && !(await member.isCompacted(to, callDeadline)) && (await isRewriteAt(member, to, deadline))) {
      const { text, source, next } = hazardNamed("compact-at-rewrite");
      throw new QuorateError("E_COMPACT", `revision ${to} is a rewrite; ${text} (${source})`, { where, next });
    }
    await member.compact(to, deadline);
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    const done = await member.isCompacted(to, callDeadline).catch(ifEtcdFails(etcdErrorName(error) === "Compacted"));
    if (!done) throw new QuorateError("E_COMPACT", `revision ${to}: ${error.message}`, { where, found: url });
  }
}
