/** The members' disks in `status`: a cell of the table, a remark, and a clause for the headline. */
import { namesText } from "../base/errors/advice.ts";
import { freeText } from "../engine/observe/disk-room.ts";
import type { MemberDisk } from "../engine/observe/member-disk.ts";
import type { TextLayout } from "./error-text.ts";
import { size } from "./size.ts";
import type { StatusRow } from "./status-rows.ts";

type Row = Pick<StatusRow, "member" | "disks">;

export function freeDiskCell({ disks = [] }: Row, style: TextLayout["style"]): string {
  const cells = disks.map(({ holds, state, freeBytes }) => {
    const text = `${holds === "wal" ? "WAL " : ""}${state === "read-only" ? state : size(freeBytes)}`;
    if (state === "enough") return text;
    return state === "low" ? style.yellow(text) : style.red(text);
  });
  return cells.length === 0 ? "-" : cells.join(", ");
}

/** @param doctor the command that has the remedies */
export const diskRemarks = ({ member, disks = [] }: Row, doctor: string): string[] =>
  disks.flatMap((disk) => {
    if (disk.state === "enough") return [];
    const name = `${member}: its ${disk.holds === "wal" ? "WAL" : "data"} disk (${disk.mount})`;
    if (disk.state === "read-only") return [`${name} is read-only; see ${doctor}`];
    const danger = disk.state === "full" ? ", and etcd crashes when its files must grow" : "";
    return [`${name} ${freeText(disk.freeBytes)}${danger}; free at least ${size(disk.wantedBytes)} there`];
  });

const faults: readonly (readonly [MemberDisk["state"], string])[] = [
  ["read-only", "a read-only disk"],
  ["full", "a full disk"],
  ["low", "little free disk space"],
];

/** Clauses such as "a and b have a full disk"; none when every disk that was read has enough room. */
export const diskWarnings = (rows: readonly Row[]): string[] =>
  faults.flatMap(([fault, words]) => {
    const names = rows.filter(({ disks }) => disks?.some(({ state }) => state === fault)).map(({ member }) => member);
    return names.length === 0 ? [] : [`${namesText(names)} ${names.length === 1 ? "has" : "have"} ${words}`];
  });
