/** The audit trail: JSON lines, each with the SHA-256 of the line before it, so that a changed or missing line shows. */
import { appendFile, open } from "node:fs/promises";
import { QuorateError } from "../../base/errors/errors.ts";
import { sha256Of } from "../../base/files/digest.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { isTooNew, parseRecord, withFormat } from "../../base/files/record-format.ts";
import type { AuditEntry, AuditView } from "./protocol.ts";

const entriesInView = 200;

/** @param line counts from 1 */
export type OnEntry = (entry: AuditEntry, line: number) => void;

/** Read and check the whole trail. `head` is the SHA-256 of its last line; "" when it has none. */
export async function readAudit(
  file: string,
  onEntry?: OnEntry,
): Promise<AuditView & { readonly lines: number; readonly head: string }> {
  const trail = { entries: [] as AuditEntry[], breaks: [] as number[], lines: 0, head: "" };
  for await (const line of (await ifThere(open(file)))?.readLines() ?? []) {
    trail.lines += 1;
    const { previous, ...entry } = (parseRecord("audit.jsonl", line, file).value ?? {}) as AuditEntry & {
      readonly previous?: string;
    };
    if (previous !== trail.head) trail.breaks.push(trail.lines);
    if (previous !== undefined && trail.entries.unshift(entry) > entriesInView) trail.entries.pop();
    if (previous !== undefined) onEntry?.(entry, trail.lines);
    trail.head = sha256Of(line);
  }
  return trail;
}

export type Audit = ReturnType<typeof openAudit>;

export function openAudit(file: string) {
  let head: string | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => (queue = queue.then(work, work));
  const append = async (entry: Omit<AuditEntry, "at">): Promise<string> => {
    try {
      head ??= await resume(file);
      const line = JSON.stringify(
        withFormat("audit.jsonl", { at: new Date().toISOString(), ...entry, previous: head }),
      );
      await appendFile(file, `${line}\n`, { mode: 0o600, flush: true });
      return (head = sha256Of(line));
    } catch (cause) {
      head = undefined;
      if (isTooNew(cause)) throw cause;
      const { code } = cause as NodeJS.ErrnoException;
      throw new QuorateError("E_AUDIT", `the audit trail cannot be written (${code})`, { where: file, cause });
    }
  };
  return {
    /** Append and sync. @returns the new head @throws QuorateError E_AUDIT */
    record: (entry: Omit<AuditEntry, "at">): Promise<string> => inTurn(() => append(entry)),
    read: (onEntry?: OnEntry): Promise<AuditView> => inTurn(() => readAudit(file, onEntry)),
  };
}

/** Ends a line that a full disk or a power loss cut short, so that the next entry can be read. @returns the head */
async function resume(file: string): Promise<string> {
  const handle = await open(file, "a+", 0o600);
  try {
    const { size } = await handle.stat();
    const last = size === 0 ? "\n" : String((await handle.read(Buffer.alloc(1), 0, 1, size - 1)).buffer);
    if (last !== "\n") await handle.appendFile("\n");
  } finally {
    await handle.close();
  }
  return (await readAudit(file)).head;
}
