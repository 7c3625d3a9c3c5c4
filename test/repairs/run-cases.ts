/** Takes cases through labs: one place after the other, and a lab for each job. */
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { placeOf, places, type PlaceName, type RepairCase } from "./case.ts";
import { createRepairLab } from "./labs.ts";
import type { Options } from "./options.ts";
import { isPass, readResults, resultLine, type Result } from "./results.ts";
import { runCase, type CaseReport } from "./run-case.ts";
import type { RepairLab, Site } from "./site.ts";
import { Transcript } from "./transcript.ts";

export class Run {
  readonly #labs = new Set<RepairLab>();
  #isClosed = false;
  private readonly options: Options;
  private readonly build: string;

  constructor(options: Options, build: string) {
    this.options = options;
    this.build = build;
  }

  async runAll(): Promise<void> {
    for (const place of places) {
      const waiting = this.options.due.filter((one) => placeOf(one) === place);
      await Promise.all(Array.from({ length: this.options.jobs }, () => this.#work(place, waiting)));
    }
  }

  /** The cases that are under way get no result. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([...this.#labs].map((lab) => lab.destroy()));
  }

  async #work(place: PlaceName, waiting: RepairCase[]): Promise<void> {
    for (let one = waiting.shift(); one !== undefined && !this.#isClosed; one = waiting.shift()) {
      const lab = await createRepairLab(place, this.build);
      this.#labs.add(lab);
      while (one !== undefined && (await this.#runIn(lab, one))) one = waiting.shift();
      await lab.destroy();
      this.#labs.delete(lab);
    }
  }

  /** @returns whether the lab can take another case */
  async #runIn(lab: RepairLab, one: RepairCase): Promise<boolean> {
    const transcript = new Transcript(this.#directoryOf(one));
    let site: Site;
    try {
      site = await lab.open(one);
    } catch (error) {
      this.#keepResult(one, transcript, { outcome: "error", complaint: String(error), acts: [] });
      return false;
    }
    const { isLabSpoiled, ...report } = await runCase(site, one, transcript);
    this.#keepResult(one, transcript, report);
    if (this.options.keep && !isPass(report)) await holdForLook(site.describeAccess());
    if (isLabSpoiled || this.#isClosed) return false;
    return await site.remove().then(
      () => true,
      (error: unknown) => {
        console.error(`The lab is replaced after ${one.id}: ${String(error)}`);
        return false;
      },
    );
  }

  /** Each attempt has a directory of its own, beside the file of results. */
  #directoryOf({ id }: RepairCase): string {
    const { results } = this.options;
    const earlier = readResults(results).filter((result) => result.case.id === id).length;
    return join(`${results.replace(/\.jsonl$/, "")}-cases`, earlier === 0 ? id : `${id}.${earlier + 1}`);
  }

  #keepResult(one: RepairCase, { seconds, directory }: Transcript, report: Omit<CaseReport, "isLabSpoiled">): void {
    if (this.#isClosed) return;
    const result: Result = { case: one, release: this.options.release, ...report, seconds, directory };
    appendFileSync(this.options.results, `${JSON.stringify(result)}\n`);
    console.log(resultLine(result));
  }
}

/** The next lab on this machine would remove one whose process has ended. */
export async function holdForLook(access: string): Promise<void> {
  console.log(`${access}\n\`kill ${process.pid}\` ends the run; \`kill -USR2 ${process.pid}\` goes on.`);
  const keepsAlive = setInterval(() => undefined, 60_000);
  await once(process, "SIGUSR2");
  clearInterval(keepsAlive);
}
