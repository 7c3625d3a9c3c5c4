/** The files of a folder or an archive that may hold etcd's data. */
import { open } from "node:fs/promises";
import { QuorateError, type ErrorCode } from "../../../base/errors/errors.ts";
import type { Advised } from "../../../base/errors/remedy.ts";
import { formBytes, type Form } from "./form.ts";

export interface FoundFile {
  /** Its path in the folder or archive. Outside text: never used to open or create a file. */
  readonly name: string;
  /** Where it can be read on this machine. */
  readonly path: string;
  readonly form: Form;
  /** When it was last changed, in milliseconds since the epoch. */
  readonly at: number;
  /** It is in the work folder, and may be changed. */
  readonly isCopy: boolean;
}

export const databaseName = /(?:^|\/)(?:db|[0-9a-f]{16}\.snap\.db)$/;
export const segmentName = /(?:^|\/)[0-9a-f]{16}-[0-9a-f]{16}\.wal$/;

/** Files that etcd has named are kept whatever they hold, so that their damage is reported. */
export const hasEtcdName = (name: string): boolean => databaseName.test(name) || segmentName.test(name);

/** Why the input gives no snapshot. The entry adds the name of the input. */
export class Unusable extends Error {
  readonly advice: Advised;

  /** @param predicate continues a sentence that begins with the name of the input */
  constructor(predicate: string, next?: string | Advised) {
    super(predicate);
    this.advice = typeof next === "object" ? next : { next };
  }

  about(input: string, code: ErrorCode): QuorateError {
    return new QuorateError(code, `${input} ${this.message}`, { where: input, ...this.advice });
  }
}

/** A name from an archive or a key, as one short word without control characters. */
export const quoted = (text: string): string =>
  JSON.stringify(text.length > 100 ? `${text.slice(0, 100)}…` : text).replace(/[\p{Cc}\p{Cf}]/gu, "?");

/** The first few names, and the number of the others. */
export function listed(names: readonly string[]): string {
  const shown = names.slice(0, 3).map(quoted).join(", ");
  return names.length > 3 ? `${shown} and ${names.length - 3} more` : shown;
}

export async function readHead(path: string): Promise<Buffer> {
  const file = await open(path, "r");
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(formBytes), 0, formBytes, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
