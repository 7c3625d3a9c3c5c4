/** The runs of a cluster, whoever started them: from the operator's records, and from the hosts. */
import { textNow } from "../../../base/files/if-there.ts";
import { processRuns } from "../../../base/files/process-runs.ts";
import type { RunEvent } from "../../../engine/apply/events.ts";
import { runsIndex } from "../../../engine/observe/question.ts";
import type { OpenCluster } from "../../../jobs/watch/open-cluster.ts";
import { journals, runsWithLock } from "../../../jobs/watch/records.ts";
import type { RunRow, RunView } from "../state.ts";
import { ifReadable, runRow, runView } from "./run-view.ts";

const newest = 20;
const perPage = 50;
/** After this time without an event, the lock shows whether a run is still going on. */
const quietMs = 10_000;

export class RunList {
  /** Runs that this process carries out now. */
  readonly own = new Set<string>();
  #onHosts: readonly string[] = [];
  /** Now and then: a run may have seemed unfinished only because no host answered. */
  #readsUnfinished = false;
  #known = new Map<string, { row: RunRow; events: number; aliveAt: number; hasPlan: boolean }>();

  get rows(): RunRow[] {
    return [...this.#known.values()].map(({ row }) => row);
  }

  /** Those that run now, and hold the lock. */
  get locking(): RunRow[] {
    return [...this.#known.values()].flatMap(({ row, hasPlan }) => (hasPlan && row.outcome === "running" ? row : []));
  }

  /** Learns of the runs of other operators. */
  async readHosts({ hosts }: OpenCluster): Promise<void> {
    this.#readsUnfinished ||= hosts === undefined;
    if (hosts === undefined) return;
    const { spec, world } = hosts;
    const names = new Set<string>();
    const answer = (text: string): void => text.match(/^[\w-]{1,80}$/gm)?.forEach((name) => names.add(name));
    await Promise.allSettled(
      spec.members.map((one) => world.host(one.name).act([{ do: "read-file", path: runsIndex(one), answer }])),
    );
    if (names.size > 0) this.#onHosts = [...names];
    this.#readsUnfinished = true;
  }

  /** Reads the journals that are new or may have grown. @returns the runs that have changed, with their events */
  async refresh(cluster: OpenCluster): Promise<{ row: RunRow; events: RunEvent[] }[]> {
    const local = await (await cluster.ledger()).runs();
    const names = this.#names(local).slice(0, newest);
    const open = names.filter((name) => {
      const outcome = this.#known.get(name)?.row.outcome ?? "running";
      return outcome === "running" || (outcome === "unfinished" && this.#readsUnfinished);
    });
    this.#readsUnfinished = false;
    const known = new Map(this.#known);
    const changed = [];
    let locks: Promise<string[]> | undefined;
    for (const [run, events] of await journals(cluster, open, local)) {
      const before = known.get(run);
      if (before?.row.outcome === "unfinished" && before.events === events.length) continue;
      let row = ifReadable(() => runRow(run, events, true)) ?? runRow(run, [], false);
      let aliveAt = before === undefined ? 0 : before.events === events.length ? before.aliveAt : Date.now();
      if (row.outcome === "running" && !this.own.has(run) && Date.now() - aliveAt > quietMs) {
        const held = await (locks ??= runsWithLock(cluster).catch((): string[] => []));
        if (isJobOfOther(events[0]) || held.includes(run)) aliveAt = Date.now();
        // It may have ended since its journal was read.
        else row = runRow(run, (await journals(cluster, [run], local)).get(run) ?? events, false);
      }
      known.set(run, { row, events: events.length, aliveAt, hasPlan: events[0]?.type === "run-started" });
      if (before?.events !== events.length || before.row.outcome !== row.outcome) changed.push({ row, events });
    }
    this.#known = new Map([...known].filter(([name]) => names.includes(name)).sort(([a], [b]) => (a < b ? 1 : -1)));
    return changed;
  }

  async page(cluster: OpenCluster, before: string | undefined): Promise<RunRow[]> {
    const local = await (await cluster.ledger()).runs();
    const names = this.#names(local).filter((name) => before === undefined || name < before);
    const found = await journals(cluster, names.slice(0, perPage), local);
    return [...found].flatMap(([run, events]) => ifReadable(() => runRow(run, events, this.isRunning(run))) ?? []);
  }

  async view(cluster: OpenCluster, run: string): Promise<RunView | undefined> {
    const local = await (await cluster.ledger()).runs();
    // The name comes from a request, and becomes part of a path.
    if (!this.#names(local).includes(run)) return undefined;
    const events = (await journals(cluster, [run], local)).get(run) ?? [];
    return ifReadable(() => runView(run, events, this.isRunning(run)));
  }

  readonly #names = (local: readonly string[]): string[] => [...new Set([...local, ...this.#onHosts])].sort().reverse();
  readonly isRunning = (run: string): boolean => this.own.has(run) || this.#known.get(run)?.row.outcome === "running";
}

/** A job holds no lock. Its journal stays on its machine, where its process can be looked for. */
const isJobOfOther = (first: RunEvent | undefined): boolean =>
  first?.type === "job-started" && first.pid !== process.pid && isServe(first.pid);

/** Without /proc, any process with this ID counts. */
const isServe = (pid: number): boolean =>
  ifReadable(() => textNow(`/proc/${Math.trunc(pid)}/cmdline`))?.includes("\0serve\0") ?? processRuns(pid);
