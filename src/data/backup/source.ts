/** Asks the members whether a snapshot can be taken from them. */
import { byHand, quorate, repeating, withFile, withoutFile } from "../../base/errors/advice.ts";
import type { ListedMember } from "../../cluster-file/spec.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { asEtcdError, EtcdError, type Member, type MemberStatus } from "../../adapters/etcd/cluster.ts";

export interface Candidate {
  readonly name: string;
  readonly member: Member;
}

export interface Source extends Candidate {
  readonly status: MemberStatus;
  /** The cluster's members, as this one knows them. */
  readonly listed: readonly ListedMember[];
}

/** A member that a backup did not use, and why. */
export interface PassedOver {
  readonly member: string;
  readonly reason: "unreachable" | "learner" | "removed" | "cut-off" | "lags" | "alarm" | "differs" | "not-compared";
  /** Goes on after the member's name: "does not answer: …". */
  readonly message: string;
}

/** What the members of the cluster file have answered. */
export interface Answers {
  /** Each has answered a linearizable read, so it has applied every write that its cluster has acknowledged. */
  readonly serving: readonly Source[];
  /** These report their status, but fail such a read. */
  readonly isolated: readonly (Source & { readonly failure: EtcdError })[];
  readonly silent: readonly PassedOver[];
}

const copyAnyway = [
  withFile(byHand`${quorate("backup", "--allow-stale")} saves what one member has`),
  withoutFile(repeating`the same command with --allow-stale saves what one member has`),
  byHand`see ${quorate("status")}`,
];

/** No member is known to have the cluster's data, so only a stale copy can be taken. */
export class NoSoundSource extends QuorateError {
  readonly passedOver: readonly PassedOver[];

  /** @param remedies none for those of the code */
  constructor(code: ErrorCode, why: string, passedOver: readonly PassedOver[], remedies: Remedy[] = copyAnyway) {
    super(code, why, {
      ...(passedOver.length > 0 && { found: passedOver.map((one) => `${one.member} ${one.message}`).join("; ") }),
      remedies: remedies.length > 0 ? remedies : undefined,
    });
    this.passedOver = passedOver;
  }
}

/** Milliseconds for each request. */
export const deadline = 5_000;

/** Milliseconds when a request is repeated. Slow is not down: copying and hashing a large database keeps it busy. */
export const patientDeadline = 60_000;

type Answer = Source | Answers["isolated"][number] | PassedOver;

/** Without most of the answers, it asks the slow members again. Never rejects because of a member. */
export async function askMembers(candidates: readonly Candidate[]): Promise<Answers> {
  let answers = await Promise.all(candidates.map((candidate) => ask(candidate, deadline)));
  if (2 * answers.filter(isServing).length <= answers.length)
    answers = await Promise.all(answers.map(async (one) => (isSlow(one) ? ask(one, patientDeadline) : one)));
  return {
    serving: answers.filter(isServing),
    isolated: answers.filter((answer) => "failure" in answer),
    silent: answers.filter((answer) => "reason" in answer),
  };
}

const isServing = (answer: Answer): answer is Source => "status" in answer && !("failure" in answer);

/** Its read has timed out, and it still knows a leader afterwards. One without a quorum does not. */
export const isSlow = (answer: Answer): answer is Answers["isolated"][number] =>
  "failure" in answer && answer.failure.kind === "deadline" && answer.status.leaderId !== "0";

async function ask({ name, member }: Candidate, readDeadline: number): Promise<Answer> {
  const read = await member.proveQuorum(readDeadline).catch(asEtcdError);
  try {
    if (read instanceof EtcdError && !read.sent) throw read;
    const listing = member.memberList(deadline);
    listing.catch(() => undefined); // It shares the round trip of the status, and a learner refuses it.
    const status = await member.status(deadline);
    const listed = status.isLearner ? [] : (await listing).members;
    return { name, member, status, listed, ...(read instanceof EtcdError && { failure: read }) };
  } catch (error) {
    return { member: name, reason: "unreachable", message: `does not answer: ${asEtcdError(error).message}` };
  }
}

/** Whether a member has this revision once it has applied all that its cluster has acknowledged. @throws EtcdError */
export async function reaches({ member }: Candidate, revision: bigint, within: number = deadline): Promise<boolean> {
  await member.proveQuorum(within);
  return (await member.status(within)).revision >= revision;
}
