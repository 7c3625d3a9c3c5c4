/** Records in files of this machine. */
import { QuorateError } from "../errors/errors.ts";
import { textNow } from "./if-there.ts";
import { parseRecord, type RecordKind, type StoredRecord } from "./record-format.ts";

/**
 * @returns undefined when there is no such file
 * @throws QuorateError E_RECORD_FORMAT when it is too new, E_RECORD_DAMAGED when it is not JSON
 */
export function readRecordFile(kind: RecordKind, path: string): StoredRecord | undefined {
  const text = textNow(path);
  if (text === undefined) return undefined;
  const record = parseRecord(kind, text, path);
  if (record.value === undefined) throw new QuorateError("E_RECORD_DAMAGED", `${path} is not JSON`, { where: path });
  return record;
}

/** @returns no value when the file is missing or damaged @throws QuorateError E_RECORD_FORMAT when it is too new */
export const readRecordAsItIs = (kind: RecordKind, path: string): StoredRecord =>
  parseRecord(kind, textNow(path) ?? "", path);

/** Call this before a record is replaced or removed. @throws QuorateError E_RECORD_FORMAT when it is too new */
export function refuseNewerRecord(kind: RecordKind, path: string): void {
  readRecordAsItIs(kind, path);
}
