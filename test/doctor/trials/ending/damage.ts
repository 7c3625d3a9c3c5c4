/** What failing disks do to the files of a member that does not run. */
import { closeSync, openSync, readdirSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { value } from "./members.ts";

export const databaseIn = (data: string): string => join(data, "member", "snap", "db");

/** Changes a byte of the first value. */
export function damageLog(data: string): void {
  const folder = join(data, "member", "wal");
  const path = join(folder, readdirSync(folder).find((name) => name.endsWith(".wal")) ?? "");
  const file = openSync(path, "r+");
  writeSync(file, "b", readFileSync(path).indexOf(value));
  closeSync(file);
}

/** Leaves only the two meta pages, as when the pages that they name never reached the disk. */
export function losePages(data: string): void {
  writeFileSync(databaseIn(data), readFileSync(databaseIn(data)).fill(0, 8192));
}

/** bbolt has no checksums for values. */
export function changeValues(data: string): void {
  const bytes = readFileSync(databaseIn(data));
  for (let at = bytes.indexOf(value); at !== -1; at = bytes.indexOf(value, at)) bytes.write("b", at);
  writeFileSync(databaseIn(data), bytes);
}
