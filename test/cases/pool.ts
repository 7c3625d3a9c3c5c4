/** Takes the due cases through a pool of jobs, and prints and stores each result as it comes. */
import { buildSubject } from "./build.ts";
import type { Kind, Named, Result, Site } from "./kind.ts";
import type { Options } from "./options.ts";
import { addResult, describeResult, isFailure, nextDirectory } from "./results.ts";
import { Session } from "./session.ts";

/** After a signal, the cases that are under way get no result, and the process exits with 130. */
export async function runDue<Case extends Named>(kind: Kind<Case>, options: Options<Case>): Promise<void> {
  const session = await Session.open(kind, await buildSubject(options.release), options.release);
  let interruption: Promise<never> | undefined;
  const interrupt = (): void => void (interruption ??= session.close().then(() => process.exit(130)));
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, interrupt);

  async function keep(result: Result<Case>, sites: readonly Site[]): Promise<void> {
    if (interruption !== undefined) return;
    addResult(options.results, result);
    console.log(describeResult(result, kind.describe(result.case)));
    if (options.keep && isFailure(result) && sites.length > 0) await holdForLook(sites);
  }

  async function work(waiting: Case[]): Promise<void> {
    for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
      if (interruption !== undefined) return;
      await session.run(one, nextDirectory(options.results, one), keep);
    }
  }

  try {
    for (const waiting of Map.groupBy(options.due, (one) => kind.groupOf?.(one)).values())
      await Promise.all(Array.from({ length: options.jobs }, () => work(waiting)));
  } finally {
    await (interruption ?? session.close());
  }
}

/** The next lab on this machine would remove one whose process has ended. */
async function holdForLook(sites: readonly Site[]): Promise<void> {
  for (const site of sites) console.log(site.describeAccess());
  console.log(`\`kill ${process.pid}\` ends the run; \`kill -USR2 ${process.pid}\` goes on.`);
  const keepsAlive = setInterval(() => undefined, 60_000);
  await new Promise((resolve) => process.once("SIGUSR2", resolve));
  clearInterval(keepsAlive);
}
