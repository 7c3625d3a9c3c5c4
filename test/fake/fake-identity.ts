/** The data of a fake etcd on its disk: a JSON file instead of a write-ahead log. */
import { posix } from "node:path";
import type { DataFact, ServiceFact } from "../../src/adapters/host/host.ts";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import type { FakeFiles } from "./fake-files.ts";

export interface FakeIdentity {
  readonly clusterId: string;
  readonly memberId: string;
  /** Voters of the cluster's first start. */
  readonly voters: readonly FakeVoter[];
  /** Tells apart clusters that have the same ID and not the same log, as before and after a recovery. */
  readonly history?: string | undefined;
  /** Its log has no entry: it has joined under IDs that had data before. */
  readonly isBlank?: true;
}

export const replicaKey = ({ clusterId, history }: Pick<FakeIdentity, "clusterId" | "history">): string =>
  history === undefined ? clusterId : `${clusterId} ${history}`;

export interface FakeVoter {
  readonly id: string;
  readonly name: string;
  readonly peerUrl: string;
}

export interface FakeDataPlace {
  readonly data: string;
  /** --wal-dir, which etcd creates. */
  readonly wal: string | undefined;
}

export const placeOf = (member: MemberSpec): FakeDataPlace => ({ data: member.paths.data, wal: member.paths.walDir });

const walFolder = ({ data, wal }: FakeDataPlace): string => wal ?? posix.join(data, "member", "wal");

const walFile = (place: FakeDataPlace): string => posix.join(walFolder(place), "0000000000000000-0000000000000000.wal");

export function readIdentity(files: FakeFiles, place: FakeDataPlace): FakeIdentity | undefined {
  const text = files.text(walFile(place));
  return text === undefined ? undefined : (JSON.parse(text) as FakeIdentity);
}

export function writeIdentity(
  files: FakeFiles,
  place: FakeDataPlace,
  identity: FakeIdentity,
  own: { owner: string; group: string },
): void {
  const { owner, group } = own;
  files.makeFolder(posix.join(place.data, "member"), "0700", owner, group);
  files.makeFolder(posix.join(place.data, "member", "snap"), "0700", owner, group);
  files.makeFolder(walFolder(place), "0700", owner, group);
  files.write(posix.join(place.data, "member", "snap", "db"), "bolt", { mode: "0600", owner, group });
  files.write(walFile(place), JSON.stringify(identity), { mode: "0600", owner, group });
}

/** The folders that a process with the place `used` has open, if the files there are not those of the other place. */
export function openElsewhere(
  files: FakeFiles,
  used: FakeDataPlace,
  place: FakeDataPlace,
): Pick<ServiceFact, "elsewhere"> {
  const database = (one: FakeDataPlace): string => posix.join(one.data, "member", "snap", "db");
  const isOther = (pathOf: (one: FakeDataPlace) => string): boolean =>
    files.stat(pathOf(used)) !== undefined && files.stat(pathOf(used)) !== files.stat(pathOf(place));
  const data = isOther(database) ? files.place(used.data) : undefined;
  const wal = isOther(walFile) ? files.place(walFolder(used)) : undefined;
  return data === undefined && wal === undefined ? {} : { elsewhere: { data, wal } };
}

export const dataOwners = (files: FakeFiles, place: FakeDataPlace): string[] => [
  ...new Set([posix.join(place.data, "member"), walFile(place)].flatMap((path) => files.stat(path)?.owner ?? [])),
];

/** As in a real observation: the log identifies the data; without a log, all files are foreign. */
export function dataFact(files: FakeFiles, place: FakeDataPlace): DataFact {
  const identity = readIdentity(files, place);
  if (identity !== undefined) return { kind: "member", clusterId: identity.clusterId, memberId: identity.memberId };
  const folders = [place.data, ...(place.wal === undefined ? [] : [place.wal])].filter((path) => files.isFolder(path));
  if (folders.length === 0) return { kind: "absent" };
  const found = folders
    .flatMap((path) => files.names(path))
    .filter((name) => !["lost+found", ".quorate"].includes(name) && !name.startsWith("member.aside-"));
  return found.length === 0 ? { kind: "empty" } : { kind: "foreign", found };
}
