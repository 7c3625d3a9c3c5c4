/** Reads the WAL of the member that reaches furthest back, and another one where that has a flaw. */
import { join } from "node:path";
import { readWalIdentity } from "../../adapters/etcd/wal-identity.ts";
import { segmentsAmong } from "../../adapters/etcd/wal/read-log.ts";
import type { Host } from "../../adapters/host/host.ts";
import { filesIn } from "../../adapters/host/stream-file.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { logFolder, type DataPlace } from "../salvage/folders.ts";
import { MemberFiles } from "../salvage/member-files.ts";
import type { KeyHistory } from "./history.ts";
import { asUnread } from "./value-budget.ts";
import { walHistory, type WalReading } from "./wal-history.ts";

export interface MemberPlace {
  readonly host: Host;
  readonly place: DataPlace;
}

export interface ReadWal {
  readonly history: KeyHistory | undefined;
  /** What could not be read, one sentence each. Empty when one WAL is whole. */
  readonly unread: readonly string[];
}

/** @throws QuorateError E_HISTORY_SIZE, E_INTERRUPTED */
export async function readWals(
  members: readonly MemberPlace[],
  clusterId: string,
  reading: Omit<WalReading, "source">,
): Promise<ReadWal> {
  const unread: string[] = [];
  const nameOf = ({ place }: MemberPlace): string => `the WAL of ${place.name}`;
  const note = (member: MemberPlace) => (error: unknown) =>
    void unread.push(`${nameOf(member)} was not read: ${asUnread(error).message}`);
  const starts = await Promise.all(members.map((member) => startOf(member, clusterId).catch(note(member))));
  const found = members.flatMap((member, at) => (starts[at] === undefined ? [] : [{ member, start: starts[at] }]));
  let best: KeyHistory | undefined;
  for (const { member } of found.sort((one, other) => Number(one.start - other.start))) {
    const files = new MemberFiles(member.host, member.place);
    const source = { kind: "wal", name: nameOf(member) } as const;
    const read = await walHistory((onEntry) => files.readLog(0n, onEntry), { ...reading, source }).catch(note(member));
    if (read === undefined) continue;
    const { history, flaw } = read;
    if (flaw === undefined && (best === undefined || (history?.first ?? 0n) <= best.first))
      return { history, unread: [] };
    if (flaw !== undefined) unread.push(`${source.name} is incomplete: ${flaw}`);
    if (lengthOf(history) > lengthOf(best)) best = history;
  }
  return { history: best, unread };
}

const lengthOf = (history: KeyHistory | undefined): bigint => (history ? history.last - history.first : -1n);

/** @returns the first entry of its oldest segment @throws QuorateError E_HOST_* */
async function startOf({ host, place }: MemberPlace, clusterId: string): Promise<bigint> {
  const folder = logFolder(place);
  const [oldest] = segmentsAmong([...(await filesIn(host, folder)).keys()]);
  if (oldest === undefined) throw new QuorateError("E_HOST_COMMAND", `${folder} has no WAL that this user can see`);
  let head: Uint8Array = new Uint8Array();
  const path = join(folder, oldest);
  await host.act([{ do: "read-part", path, offset: 0, length: 512, answer: (bytes) => (head = bytes) }]);
  if (readWalIdentity(head)?.clusterId !== clusterId)
    throw new QuorateError("E_HOST_COMMAND", `${path} does not have this cluster's ID`);
  return BigInt(`0x${oldest.slice(17, 33)}`);
}
