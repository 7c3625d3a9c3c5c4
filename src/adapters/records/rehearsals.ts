/** The last rehearsal of each repair, in the operator's records. */
import { join } from "node:path";
import { readRecordAsItIs, readRecordFile } from "../../base/files/record-file.ts";
import { listIn, writeRecord } from "./folder-ledger.ts";
import type { Rehearsal } from "./rehearsal.ts";

/** @returns newest first @throws QuorateError E_RECORD_FORMAT */
export const readRehearsals = (folder: string): Rehearsal[] =>
  listIn(readRecordFile("rehearsals.json", join(folder, "rehearsals.json")));

/** It replaces a file that is damaged: a rehearsal can be made again. @throws QuorateError E_RECORD_FORMAT */
export function recordRehearsal(folder: string, rehearsal: Rehearsal): Promise<void> {
  const stored = readRecordAsItIs("rehearsals.json", join(folder, "rehearsals.json"));
  const others = listIn<Rehearsal>(stored).filter(({ repair }) => repair !== rehearsal.repair);
  return writeRecord(folder, "rehearsals.json", [rehearsal, ...others]);
}
