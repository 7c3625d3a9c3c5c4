/** The main program of a generator whose cases each have a lab: it prints a line for each, and counts the outcomes. */
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { buildSubject, copyBuild } from "../repairs/copy-build.ts";
import { readResults } from "../repairs/results.ts";
import { holdForLook } from "../repairs/run-cases.ts";
import { Transcript } from "../repairs/transcript.ts";

export interface Verdict {
  /** An `error` is the generator's, and says nothing about quorate. */
  readonly outcome: "passed" | "failed" | "error";
  readonly complaint?: string;
  readonly acts: readonly string[];
}

interface Named {
  readonly id: string;
}

/** A line of the file of results. */
export interface Result<Case> extends Verdict {
  readonly case: Case;
  /** A result without one is of the checkout. */
  readonly release?: string | undefined;
  readonly seconds: number;
  readonly directory: string;
}

export interface Options<Case> {
  readonly cases: readonly Case[];
  readonly jobs: number;
  readonly release: string | undefined;
  readonly results: string;
  readonly list: boolean;
  readonly keep: boolean;
}

interface Site {
  describeAccess(): string;
  destroy(): Promise<void>;
}

export interface Generator<Case, CaseSite> {
  readonly usage: string;
  /** @throws Error that says what is wrong with the arguments */
  optionsOf(args: readonly string[]): Options<Case>;
  describe(one: Case): string;
  /** @returns why this machine cannot run the cases, if it cannot */
  lacks(): string | undefined;
  /** @param build the directory of the quorate that is judged @returns the function that builds a case's site */
  prepare(build: string): Promise<(one: Case) => Promise<CaseSite>>;
  run(site: CaseSite, one: Case, transcript: Transcript, release: string | undefined): Promise<Verdict>;
  /** Removes what the cases have shared. It is also called when the run is interrupted. */
  finish?(results: readonly Verdict[]): Promise<void>;
}

export function exitWith(code: number, message: string): never {
  console.error(message);
  process.exit(code);
}

/** The cases whose last result in the file is no pass. */
export function lastFailures<Case extends Named>(results: string, release: string | undefined): Case[] {
  const earlier = readResults<Result<Case>>(results).filter((result) => result.release === release);
  const latest = new Map(earlier.map((result) => [result.case.id, result]));
  return [...latest.values()].filter(({ outcome }) => outcome !== "passed").map((result) => result.case);
}

class Run<Case extends Named, CaseSite extends Site> {
  readonly #sites = new Set<Site>();
  isInterrupted = false;
  private readonly generator: Generator<Case, CaseSite>;
  private readonly options: Options<Case>;

  constructor(generator: Generator<Case, CaseSite>, options: Options<Case>) {
    this.generator = generator;
    this.options = options;
  }

  async runAll(): Promise<Result<Case>[]> {
    const lacks = this.generator.lacks();
    if (lacks !== undefined) exitWith(3, lacks);
    const build = await copyBuild(await buildSubject(this.options.release));
    process.on("exit", () => rmSync(build, { recursive: true, force: true }));
    for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void this.#interrupt());
    const siteOf = await this.generator.prepare(build);
    const waiting = [...this.options.cases];
    const results: Result<Case>[] = [];
    const work = async (): Promise<void> => {
      for (let one = waiting.shift(); one !== undefined && !this.isInterrupted; one = waiting.shift())
        results.push(await this.#attempt(one, await siteOf(one)));
    };
    await Promise.all(Array.from({ length: this.options.jobs }, work));
    if (!this.isInterrupted) await this.generator.finish?.(results);
    return results;
  }

  /** The cases that are under way get no result. */
  async #interrupt(): Promise<void> {
    this.isInterrupted = true;
    await Promise.allSettled([...this.#sites].map((site) => site.destroy()));
    await this.generator.finish?.([]);
    process.exit(130);
  }

  async #attempt(one: Case, site: CaseSite): Promise<Result<Case>> {
    const { results, release, keep } = this.options;
    this.#sites.add(site);
    const earlier = readResults<Result<Case>>(results).filter((result) => result.case.id === one.id).length;
    const name = earlier === 0 ? one.id : `${one.id}.${earlier + 1}`;
    const transcript = new Transcript(join(`${results.replace(/\.jsonl$/, "")}-cases`, name));
    const verdict = await this.generator.run(site, one, transcript, release);
    const result = { case: one, release, ...verdict, seconds: transcript.seconds, directory: transcript.directory };
    if (this.isInterrupted) return result;
    appendFileSync(results, `${JSON.stringify(result)}\n`);
    console.log(this.#describe(result));
    if (keep && verdict.outcome !== "passed") await holdForLook(site.describeAccess());
    await site.destroy();
    this.#sites.delete(site);
    return result;
  }

  #describe({ outcome, case: one, seconds, acts, complaint, directory }: Result<Case>): string {
    const head = [`${outcome.padEnd(6)} ${one.id} | ${seconds} s | ${this.generator.describe(one)}`, acts.join(" > ")];
    return [...head, ...(complaint === undefined ? [] : [complaint, directory])].join("\n    ");
  }
}

function readOptions<Case>(generator: Generator<Case, unknown>, args: readonly string[]): Options<Case> {
  if (args.includes("--help")) exitWith(0, generator.usage);
  try {
    return generator.optionsOf(args);
  } catch (error) {
    return exitWith(2, `${(error as Error).message}\n${generator.usage}`);
  }
}

/** Reads the arguments of this process, and sets its exit code. */
export async function runGenerator<Case extends Named, CaseSite extends Site>(
  generator: Generator<Case, CaseSite>,
): Promise<void> {
  const options = readOptions(generator, process.argv.slice(2));
  if (options.list) {
    console.log(options.cases.map((one) => `${one.id} | ${generator.describe(one)}`).join("\n"));
    return;
  }
  const run = new Run(generator, options);
  const results = await run.runAll();
  const count = (outcome: Verdict["outcome"]): number => results.filter((one) => one.outcome === outcome).length;
  const others = `failed: ${count("failed")}; errors of the generator: ${count("error")}`;
  if (!run.isInterrupted) console.log(`\npassed: ${count("passed")} of ${results.length}; ${others}`);
  process.exitCode = count("passed") === options.cases.length ? 0 : 1;
}
