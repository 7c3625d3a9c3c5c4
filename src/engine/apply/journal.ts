/**
 * The record of a run, on the operator's disk (each line synced) and on every reachable host (sent with the next
 * commands, so that it needs no round trip of its own).
 */
import { dirname } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { parseRecord, withFormat } from "../../base/files/record-format.ts";
import type { HostAction, Owner } from "../../adapters/host/host.ts";
import { journalPath, runsIndex } from "../observe/question.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import type { Ledger } from "../../adapters/records/ledger.ts";
import type { RunEvent } from "./events.ts";

/**
 * The events of a journal. What is no event is ignored, such as an incomplete last line, left by a crash.
 * @param run its name, for the error
 * @throws QuorateError E_RECORD_FORMAT
 */
export function parseJournal(text: string, run: string = "a run"): RunEvent[] {
  return text.split("\n").flatMap((line) => {
    const { value } = parseRecord("journal", line, `the journal of ${run}`);
    return typeof value === "object" && value !== null && "type" in value ? [value as RunEvent] : [];
  });
}

export class Journal {
  readonly #ledger: Pick<Ledger, "append">;
  readonly #run: string;
  readonly #owner: Owner | undefined;
  readonly #lines: string[] = [];
  readonly #sent = new Map<string, number>();
  readonly #leftOut = new Set<string>();
  #written = 0;
  #writing: Promise<void> = Promise.resolve();

  /** @param owner owner of quorate's records on the hosts; without one, they get no copy */
  constructor(ledger: Pick<Ledger, "append">, run: string, owner?: Owner) {
    this.#ledger = ledger;
    this.#run = run;
    this.#owner = owner;
  }

  record(event: RunEvent): void {
    if (event.type === "step-progress") return;
    const line = JSON.stringify(this.#lines.length === 0 ? withFormat("journal", event) : event);
    this.#lines.push(line);
    this.#writing = this.#writing.then(() => this.#write());
    this.#writing.catch(() => undefined); // Reported by synced().
  }

  /** Writes all pending lines at once, since each sync delays the disk writes of local members. */
  async #write(): Promise<void> {
    const lines = this.#lines.slice(this.#written);
    if (lines.length === 0) return;
    await this.#ledger.append(this.#run, lines);
    this.#written += lines.length;
  }

  /** Resolves when every line so far is on the operator's disk. @throws QuorateError E_JOURNAL when writing fails */
  async synced(): Promise<void> {
    try {
      await this.#writing;
    } catch (cause) {
      const found = cause instanceof Error ? cause.message : String(cause);
      throw new QuorateError("E_JOURNAL", `the record of run ${this.#run} cannot be written`, { found, cause });
    }
  }

  /** The hosts of these members cannot be written, so they get no more of the copy. */
  leaveOut(members: readonly string[]): void {
    for (const member of members) this.#leftOut.add(member);
  }

  /** Actions that append the lines not yet sent to this host; these lines count as sent afterwards. */
  outstanding(member: MemberSpec): HostAction[] {
    const from = this.#sent.get(member.name) ?? 0;
    if (this.#owner === undefined || from === this.#lines.length || this.#leftOut.has(member.name)) return [];
    this.#sent.set(member.name, this.#lines.length);
    const text = `${this.#lines.slice(from).join("\n")}\n`;
    const line: HostAction = { do: "append", path: journalPath(member, this.#run), text };
    if (from > 0) return [line];
    // Hosts are asked for files by name only, so an index file lists the names of the host's runs.
    const index: HostAction = { do: "append", path: runsIndex(member), text: `${this.#run}\n` };
    return [{ do: "make-directory", path: dirname(runsIndex(member)), mode: "0755", ...this.#owner }, index, line];
  }
}
