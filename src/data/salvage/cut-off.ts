/** Replaces the peer URLs in a copy of a member's data, so that an etcd which starts on it can dial no peer. */
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.ts";
import { crc32c } from "../../adapters/etcd/wal/crc32c.ts";
import { bytesAt, fieldsOf, messageOf, numberAt } from "../../adapters/etcd/wal/fields.ts";
import type { RaftSnapshot } from "../../adapters/etcd/wal/raft-snapshot.ts";
import {
  membershipIn,
  parseV2Store,
  v2StoreJson,
  withMembership,
  type Membership,
  type V2Store,
} from "../../adapters/etcd/wal/v2-store.ts";
import type { EntryContent } from "../../adapters/etcd/wal/write-log.ts";
import { jsonIn } from "../../base/files/json.ts";

/** etcd dials every member that it learns of. It also rejects a member whose URL is taken, so URLs stay distinct. */
export function cutOffUrl(url: string): string {
  const hash = crc32c(Buffer.from(url));
  return `https://127.${(hash >>> 16) & 255}.${(hash >>> 8) & 255}.${hash & 255}:0`;
}

export function cutOffMembers(store: V2Store): Membership {
  const membership = membershipIn(store);
  const members = membership.members.map((member) => ({ ...member, peerUrls: member.peerUrls.map(cutOffUrl) }));
  return { ...membership, members };
}

export function cutOffSnapshot(snapshot: RaftSnapshot): RaftSnapshot {
  const store = parseV2Store(snapshot.v2Store);
  return { ...snapshot, v2Store: v2StoreJson(withMembership(store, cutOffMembers(store))) };
}

/** The member is changed as text, since JSON.parse would round its ID. */
function cutOffMember(json: Uint8Array): Buffer {
  const text = Buffer.from(json)
    .toString()
    .replace(/(?<="peerURLs":)\[("[^"]*",?)*\]/, (urls) =>
      JSON.stringify((JSON.parse(urls) as string[]).map(cutOffUrl)),
    );
  return Buffer.from(text);
}

export function cutOffEntry(entry: EntryContent): EntryContent {
  if (!entry.isChange) return entry;
  const change = fieldsOf(entry.data);
  const member = cutOffMember(bytesAt(change, 4));
  return { isChange: true, data: messageOf(numberAt(change, 1), numberAt(change, 2), numberAt(change, 3), member) };
}

/** Go matches the names of JSON in any case, so a member that etcd has not written may have a URL left. */
function isCutOff(json: Uint8Array): boolean {
  const member: unknown = json.length === 0 ? {} : jsonIn(Buffer.from(json).toString());
  if (typeof member !== "object" || member === null) return false;
  const lists = Object.entries(member).filter(([name]) => name.toLowerCase() === "peerurls");
  return lists.flatMap(([, urls]): unknown => urls ?? []).every((url) => /^https:\/\/127[\d.]+:0$/.test(String(url)));
}

export const isCutOffEntry = ({ isChange, data }: EntryContent): boolean =>
  !isChange || isCutOff(bytesAt(fieldsOf(data), 4));

/** @returns whether no peer URL is left in it @throws DamagedDatabase */
export function cutOffDatabase(path: string): boolean {
  const members = withBoltFile(
    path,
    (file) =>
      Array.from(file.entries("members"), ({ key, value }) => ({ key: Buffer.from(key), value: cutOffMember(value) })),
    { mayBeCut: true },
  );
  patchBoltFile(path, { replaced: { members } });
  return members.every(({ value }) => isCutOff(value));
}
