/**
 * Reads the members in a member's v3 store out of a snapshot, because no call and no tool of etcd 3.5 shows them. etcd
 * 3.6 takes its member list from the v3 store; 3.4 and 3.5 take theirs from the v2 store
 * (server/etcdserver/api/membership/store.go).
 */
import type { StoredMembers } from "../cluster.ts";
import type { BoltFile } from "./bolt-file.ts";
import { entriesOf, type PageSource, type Slice } from "./bolt-tree.ts";
import { pagesOf, type Pages } from "./pages.ts";

/** @param snapshot the whole snapshot @throws RangeError when it is not an etcd snapshot */
export async function storedMembersIn(snapshot: AsyncIterable<Uint8Array>): Promise<StoredMembers> {
  const pages = await pagesOf(snapshot);
  const members = [...bucketOf(pages, "members")].map(([id, value]) => ({ id, isLearner: isLearner(value) }));
  return { members, removed: [...bucketOf(pages, "members_removed").keys()] };
}

function isLearner(value: Buffer): boolean {
  try {
    const member: unknown = JSON.parse(value.toString("utf8"));
    return typeof member === "object" && member !== null && "isLearner" in member && member.isLearner === true;
  } catch {
    throw new RangeError("a member entry in the database file cannot be parsed");
  }
}

/** @returns entries by key; empty when there is no such bucket @throws RangeError when one of its pages was not kept */
export function bucketOf(pages: Pages, name: string): ReadonlyMap<string, Buffer> {
  return new Map([...entriesOf(sourceOf(pages), name)].map(({ key, value }) => [key.toString("latin1"), value]));
}

/** The buckets of a streamed file, in the way of a file on the disk. */
export const bucketsOf = (pages: Pages): Pick<BoltFile, "entries"> => ({
  entries: (bucket, backwards) => entriesOf(sourceOf(pages), bucket, backwards),
});

export function sourceOf(pages: Pages): PageSource {
  const page = (number: number): Slice => {
    const kept = pages.kept.get(number);
    if (kept === undefined) throw new RangeError(`page ${number} of the database file is missing`);
    return { value: Buffer.concat(kept), position: number * pages.pageBytes };
  };
  return { ...pages, root: Number(pages.root), page };
}
