/** Starts another version of etcd on the copy of a member's data, and lets it replay the WAL. */
import { QuorateError } from "../../base/errors/errors.ts";
import { membershipIn, parseV2Store } from "../../adapters/etcd/wal/v2-store.ts";
import { snapshotAfter } from "../salvage/replay.ts";
import { runUntil, type Program } from "../backup/throw-away.ts";
import type { MemberCopy } from "./copy-member.ts";
import type { TrialOutcome } from "./member-data.ts";

/** Without a quorum it serves nobody. So its snapshot after the last entry shows that it has come that far. */
const snapshotsAtOnce = "--snapshot-count=1";

/** These say something about this machine, and nothing about the member. */
const ofThisMachine = /no space left on device|cannot allocate memory|out of memory|it printed no reason/;

/** @param flags none of them names a path, a listener or another server @throws the reason of an aborted signal */
export async function tryVersion(
  program: Program,
  { data, last, unfit }: MemberCopy,
  flags: readonly string[],
  signal: AbortSignal | undefined,
): Promise<TrialOutcome> {
  if (unfit !== undefined) return { kind: "left-out", reason: unfit };
  try {
    const { v2Store } = await runUntil(program, { data, flags: [...flags, snapshotsAtOnce], purpose: "start" }, () => {
      signal?.throwIfAborted();
      return snapshotAfter(data, last);
    });
    return { kind: "started", memberIds: membershipIn(parseV2Store(v2Store)).members.map(({ id }) => id) };
  } catch (error) {
    if (!(error instanceof QuorateError) || error.code !== "E_SCRATCH_ETCD") throw error;
    const reason = withoutLogFields(error.message);
    return { kind: ofThisMachine.test(reason) ? "left-out" : "failed", reason };
  }
}

/** Of a line of etcd's log, which may be cut, only its message and its error are for people. */
function withoutLogFields(text: string): string {
  const [before = "", line] = text.split(/(?=\{"level")/);
  const parts = ["msg", "error"].flatMap(
    (name) => new RegExp(String.raw`"${name}":"((?:[^"\\]|\\.)*)`).exec(line ?? "")?.[1] ?? [],
  );
  return parts.length === 0 ? text : `${before}${parts.join(": ").replaceAll('\\"', '"')}`;
}
