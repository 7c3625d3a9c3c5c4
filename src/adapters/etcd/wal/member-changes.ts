/** Changes of the member list in a write-ahead log (raftpb.ConfChange). */
import { jsonIn } from "../../../base/files/json.ts";
import type { ListedMember } from "../cluster.ts";
import { bytesAt, fieldsOf, numberAt } from "./fields.ts";
import { changeType, type LogEntry } from "./raft-log.ts";

/** @param json a member as etcd stores it, in its database and in its log @throws SyntaxError */
export function storedMember(id: string, json: Uint8Array): ListedMember {
  const { name, peerURLs, clientURLs, isLearner } = { ...JSON.parse(Buffer.from(json).toString()) } as Record<
    string,
    unknown
  >;
  const texts = (list: unknown): string[] =>
    Array.isArray(list) ? list.filter((item) => typeof item === "string") : [];
  const urls = { peerUrls: texts(peerURLs), clientUrls: texts(clientURLs) };
  return { id, name: typeof name === "string" ? name : "", ...urls, isLearner: isLearner === true };
}

/** The same; undefined when the text is no JSON. */
const readableMember = (id: string, json: Uint8Array): ListedMember | undefined =>
  jsonIn(Buffer.from(json).toString()) === undefined ? undefined : storedMember(id, json);

/** The ID of the member that a change makes a voter; undefined for any other change. */
export function promotedBy({ data }: LogEntry): string | undefined {
  const change = fieldsOf(data);
  return numberAt(change, 2) === changeType.addVoter ? numberAt(change, 3).toString(16) : undefined;
}

/**
 * Whether a change removes this member at a client's request, which a quorum has to commit. The removals that
 * `--force-new-cluster` writes have no request ID.
 */
export function isAgreedRemoval({ data }: LogEntry, id: string): boolean {
  const change = fieldsOf(data);
  const isRemoval = numberAt(change, 2) === changeType.remove && numberAt(change, 3).toString(16) === id;
  return isRemoval && numberAt(change, 1) !== 0n;
}

/** The member list after these changes. One that etcd rejects or cannot read is in the log too, and has no effect. */
export function afterChanges(members: readonly ListedMember[], changes: readonly LogEntry[]): ListedMember[] {
  const byId = new Map(members.map((member) => [member.id, member]));
  for (const { data } of changes) {
    const change = fieldsOf(data);
    const type = numberAt(change, 2);
    const id = numberAt(change, 3).toString(16);
    if (type === changeType.remove) {
      byId.delete(id);
      continue;
    }
    const listed = byId.get(id);
    const given = readableMember(id, bytesAt(change, 4));
    if (given === undefined) continue;
    const isTaken = [...byId.values()].some(
      (other) => other.id !== id && other.peerUrls.some((url) => given.peerUrls.includes(url)),
    );
    if (isTaken) continue;
    if (listed === undefined) {
      // A promotion names no URL.
      if (type !== changeType.update && given.peerUrls.length > 0)
        byId.set(id, { ...given, isLearner: type === changeType.addLearner });
    } else if (type === changeType.update) byId.set(id, { ...listed, peerUrls: given.peerUrls });
    else if (type === changeType.addVoter) byId.set(id, { ...listed, isLearner: false });
  }
  return [...byId.values()];
}
