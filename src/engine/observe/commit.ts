/**
 * What "healthy" rests on: a linearizable read, and then a proposal that the member commits and applies. A read alone
 * writes nothing to Raft's log, so it passes on a member that can take no write. The proposal is the request for the
 * alarm list, as in `etcdctl endpoint health` since 3.5, and changes no key.
 */
import { asEtcdError, EtcdError, type Alarm, type Member } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import { milliseconds as now } from "../../base/time/monotonic.ts";

export interface Committed {
  /** Duration of the read, which is what etcdctl prints. */
  readonly tookMilliseconds: number;
  /**
   * undefined: etcd 3.4.42, 3.5.28 and 3.6.9 give the list only to root. They refuse it before the proposal, so for
   * another user there is only the read.
   */
  readonly alarms: readonly Alarm[] | undefined;
}

/** The member has answered the read, but not the proposal. */
export class ProposalFailed extends EtcdError {
  constructor({ kind, message, status, cause }: EtcdError) {
    super(kind, `it answers a read, but commits no proposal: ${message}`, status, cause);
  }
}

const mostAttempts = 3;
/** gRPC's status for "no leader" and "leader changed". */
const unavailable = 14;

/**
 * Asks again, as etcd's own client does, when a new leader or a lost connection ends a request.
 * @param deadline milliseconds for the read, and as many for the proposal
 * @returns the failure as a value
 */
export async function proveCommit(member: Member, deadline: number): Promise<Committed | EtcdError> {
  const read = await persistently((left) => member.proveQuorum(left), deadline);
  if (read instanceof EtcdError) return read;
  const alarms = await persistently((left) => member.alarms(left), deadline);
  const { tookMilliseconds } = read;
  if (!(alarms instanceof EtcdError)) return { tookMilliseconds, alarms };
  const isDenied = refusalIn(alarms.message) === "permission-denied";
  return isDenied ? { tookMilliseconds, alarms: undefined } : new ProposalFailed(alarms);
}

async function persistently<T>(ask: (deadline: number) => Promise<T>, deadline: number): Promise<T | EtcdError> {
  const end = now() + deadline;
  let answer = await ask(deadline).catch(asEtcdError);
  for (let attempt = 1; attempt < mostAttempts && isPassing(answer) && now() < end; attempt += 1)
    answer = await ask(end - now()).catch(asEtcdError);
  return answer;
}

const isPassing = (answer: unknown): boolean =>
  answer instanceof EtcdError && (answer.status === unavailable || (answer.kind === "unreachable" && answer.sent));
