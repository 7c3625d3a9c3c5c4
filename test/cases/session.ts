/** Runs cases of one kind on a copy of one build. The command and the tests of fixed cases both go through it. */
import { rmSync } from "node:fs";
import { copyBuild } from "./build.ts";
import { Complaint, type Kind, type Named, type Result, type Runner, type Site, type Verdict } from "./kind.ts";
import { Transcript } from "./transcript.ts";

export class Session<Case extends Named> {
  readonly #runner: Runner<Case>;
  readonly #build: string;
  readonly #release: string | undefined;
  /** The cases that are under way, by their sites. */
  readonly #running = new Map<Site[], Promise<Verdict>>();
  readonly #sites = new Set<Site>();

  /** @param source a checkout or a release that is built */
  static async open<Case extends Named>(kind: Kind<Case>, source: string, release?: string): Promise<Session<Case>> {
    const build = await copyBuild(source);
    try {
      return new Session(await kind.open({ build, release }), build, release);
    } catch (error) {
      rmSync(build, { recursive: true, force: true });
      throw error;
    }
  }

  private constructor(runner: Runner<Case>, build: string, release: string | undefined) {
    this.#runner = runner;
    this.#build = build;
    this.#release = release;
  }

  /** @param onResult is called while the case's sites are still there */
  async run(
    one: Case,
    directory: string,
    onResult?: (result: Result<Case>, sites: readonly Site[]) => Promise<void>,
  ): Promise<Result<Case>> {
    const transcript = new Transcript(directory);
    const sites: Site[] = [];
    const use = <Own extends Site>(site: Own): Own => {
      sites.push(site);
      this.#sites.add(site);
      return site;
    };
    const running = this.#runner.run(one, { transcript, use }).catch((error: unknown): Verdict => {
      const { message = String(error), stack = message } = error as Partial<Error>;
      transcript.note(stack);
      return { outcome: error instanceof Complaint ? "failed" : "error", complaint: message, acts: [] };
    });
    this.#running.set(sites, running);
    const verdict = await running;
    this.#running.delete(sites);
    const result = { case: one, release: this.#release, ...verdict, seconds: transcript.seconds, directory };
    await onResult?.(result, sites);
    for (const site of sites) if (this.#sites.delete(site)) await site.destroy();
    return result;
  }

  /** It destroys the sites of cases that are under way. A case without one is awaited, so that it ends its members. */
  async close(): Promise<void> {
    const unfinished = [...this.#running].flatMap(([sites, running]) => (sites.length === 0 ? [running] : []));
    await Promise.allSettled([...this.#destroySites(), ...unfinished]);
    await Promise.allSettled(this.#destroySites());
    try {
      await this.#runner.close?.();
    } finally {
      rmSync(this.#build, { recursive: true, force: true });
    }
  }

  #destroySites(): Promise<void>[] {
    const sites = [...this.#sites];
    this.#sites.clear();
    return sites.map((site) => site.destroy());
  }
}
