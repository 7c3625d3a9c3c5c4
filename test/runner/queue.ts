/**
 * One queue for all runs on this machine. A ticket is a numbered file that names its process and its weight. Tickets
 * are served in order, and that of a process which has ended counts for nothing.
 */
import { randomUUID } from "node:crypto";
import { chmodSync, linkSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { startOf } from "../support/processes.ts";

export interface Ticket {
  readonly name: string;
  readonly pid: number;
  /** Of the process, since its ID is used again. */
  readonly start: string | undefined;
  readonly weight: number;
}

/** Ends a turn. */
export type Release = () => void;

/** Whether a job may start beside those that are ahead of it. */
export function fits(weight: number, ahead: readonly number[], cores: number): boolean {
  const rounding = 1e-6;
  return ahead.length === 0 || ahead.reduce((sum, other) => sum + other, weight) <= cores + rounding;
}

/** The folders are the same for all users, whatever their TMPDIR is. */
export const queueOfCores = (): Queue => new Queue("/tmp/quorate-tests-queue", availableParallelism());
export const queueOfControlPlanes = (): Queue => new Queue("/tmp/quorate-tests-control-planes", 1);

export class Queue {
  readonly #folder: string;
  readonly #cores: number;

  constructor(folder: string, cores: number) {
    this.#folder = folder;
    this.#cores = cores;
    if (mkdirSync(folder, { recursive: true }) !== undefined) chmodSync(folder, 0o777);
  }

  /**
   * Resolves when it is this job's turn.
   * @param onWait called once if jobs of other processes are ahead
   */
  async enter(name: string, weight: number, onWait: (others: readonly Ticket[]) => void = () => {}): Promise<Release> {
    const ticket = { name, pid: process.pid, start: startOf(process.pid), weight: Math.min(weight, this.#cores) };
    const number = this.#draw(ticket);
    for (let isFirstLook = true; ; isFirstLook = false) {
      const ahead = this.#ahead(number);
      const weights = ahead.map((other) => other.weight);
      if (fits(ticket.weight, weights, this.#cores)) return () => rmSync(this.#pathOf(number), { force: true });
      const others = ahead.filter(({ pid }) => pid !== process.pid);
      if (isFirstLook && others.length > 0) onWait(others);
      await sleep(200);
    }
  }

  #pathOf(number: number): string {
    return join(this.#folder, String(number));
  }

  #numbers(): number[] {
    return readdirSync(this.#folder).map(Number).filter(Number.isInteger);
  }

  /** A link appears with its content, and only one process can make it. */
  #draw(ticket: Ticket): number {
    const draft = join(this.#folder, `draft-${randomUUID()}`);
    writeFileSync(draft, JSON.stringify(ticket));
    chmodSync(draft, 0o644);
    try {
      for (;;) {
        const number = Math.max(0, ...this.#numbers()) + 1;
        if (!linked(draft, this.#pathOf(number))) continue;
        if (Math.max(...this.#numbers()) === number) return number;
        // A later ticket may have begun its turn without seeing this one.
        rmSync(this.#pathOf(number));
      }
    } finally {
      rmSync(draft);
    }
  }

  #ahead(own: number): Ticket[] {
    const tickets: Ticket[] = [];
    for (const number of this.#numbers().filter((other) => other < own)) {
      const ticket = readTicket(this.#pathOf(number));
      if (ticket !== undefined && startOf(ticket.pid) === ticket.start) tickets.push(ticket);
      else rmSync(this.#pathOf(number), { force: true });
    }
    return tickets;
  }
}

function linked(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/** @returns nothing when its turn has just ended, or when a power loss has left it empty */
function readTicket(path: string): Ticket | undefined {
  try {
    return JSON.parse(readFileSync(path, "utf8")) as Ticket;
  } catch {
    return undefined;
  }
}
