/** Changes of the member list in a write-ahead log (raftpb.ConfChange). */
import type { ListedMember } from "../cluster.js";
import { crc32c } from "./crc32c.js";
import { bytesAt, fieldsOf, messageOf, numberAt } from "./fields.js";
import { framed, recordType } from "./frames.js";
import { changeType, type LogEntry, type RaftLog } from "./raft-log.js";

/** @param json a member as etcd stores it, in its database and in its log @throws SyntaxError */
export function storedMember(id: string, json: Uint8Array): ListedMember {
  const { name, peerURLs, clientURLs, isLearner } = { ...JSON.parse(Buffer.from(json).toString()) } as Record<
    string,
    unknown
  >;
  const texts = (list: unknown): string[] => (Array.isArray(list) ? list.map(String) : []);
  const urls = { peerUrls: texts(peerURLs), clientUrls: texts(clientURLs) };
  return { id, name: typeof name === "string" ? name : "", ...urls, isLearner: isLearner === true };
}

/** The member list after these changes. */
export function afterChanges(members: readonly ListedMember[], changes: readonly LogEntry[]): ListedMember[] {
  const byId = new Map(members.map((member) => [member.id, member]));
  for (const { data } of changes) {
    const change = fieldsOf(data);
    const [type, id] = [numberAt(change, 2), numberAt(change, 3).toString(16)];
    if (type === changeType.remove) byId.delete(id);
    else if (type !== changeType.update) {
      const member = byId.get(id) ?? storedMember(id, bytesAt(change, 4));
      byId.set(id, { ...member, isLearner: type === changeType.addLearner });
    }
  }
  return [...byId.values()];
}

/**
 * The records that remove members without a quorum: one committed removal each, in place of the entries after `keep`.
 * etcd's `--force-new-cluster` appends such entries too (server/storage CreateConfigChangeEnts), but older releases put
 * them after the commit index in the log even when the database has applied more, and then skip them.
 * @returns the bytes that follow `log.end`
 */
export function removalRecords(log: RaftLog, keep: bigint, ids: readonly string[]): Buffer {
  const term = (log.term > log.lastTerm ? log.term : log.lastTerm) + 1n;
  let { crc } = log.end;
  const record = (type: bigint, data: Uint8Array): Buffer => {
    crc = crc32c(data, crc);
    return framed(messageOf(type, BigInt(crc), data));
  };
  const removals = ids.map((id, position) => {
    const change = messageOf(0n, changeType.remove, BigInt(`0x${id}`));
    return record(recordType.entry, messageOf(1n, term, keep + BigInt(position + 1), change));
  });
  return Buffer.concat([...removals, record(recordType.state, messageOf(term, 0n, keep + BigInt(ids.length)))]);
}
