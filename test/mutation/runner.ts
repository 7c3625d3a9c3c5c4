/**
 * Runs each test once with the original product, and then once for each mutation that the test reaches and that no test
 * has detected yet. Modules are imported only once, so a mutation costs only the time of its tests.
 */
import { appendFileSync, readFileSync } from "node:fs";
import { inject, TestRunner, vi, type RunnerTestCase, type RunnerTestSuite } from "vitest";

/**
 * A line in the file of trials. imported: the code runs only at the import. fatal: the test process hung or exited.
 * finished: the ID is that of a test, which has tried all of its mutations.
 */
interface Trial {
  readonly id: string;
  readonly status: "imported" | "begun" | "noticed" | "survived" | "fatal" | "finished";
  readonly test?: string;
  /** Milliseconds after which a trial that has begun is considered to hang. */
  readonly timeoutMs?: number;
}

/** Maximum CPU time, in milliseconds, of a test that is repeated for mutations. */
const longest = 5_000;

/** The global state that the instrumented product reads and writes. */
interface Switch {
  activeMutant?: string | undefined;
  currentTestId?: string | undefined;
  hitCount?: number | undefined;
  hitLimit?: number;
  mutantCoverage?: { static: Record<string, number>; readonly perTest: Record<string, Record<string, number>> };
}

const product: Switch = ((globalThis as { __stryker__?: Switch }).__stryker__ ??= {});

/** Runs the hooks that vitest runs between two tests, and removes the spies of the last repetition. */
async function prepareAgain(test: RunnerTestCase): Promise<void> {
  const suites: RunnerTestSuite[] = [];
  for (let suite = test.suite; suite !== undefined; suite = suite.suite) suites.push(suite);
  suites.push(test.file);
  for (const suite of suites)
    for (const hook of TestRunner.getSuiteHooks(suite).afterEach) await hook(test.context, suite);
  vi.restoreAllMocks();
  for (const suite of suites.toReversed())
    for (const hook of TestRunner.getSuiteHooks(suite).beforeEach) await hook(test.context, suite);
}

export default class MutationRunner extends TestRunner {
  private readonly trials = inject("trials");
  /** Trials of the processes before this one. */
  private readonly earlier = readFileSync(this.trials, "utf8")
    .split("\n")
    .flatMap((line) => (line === "" ? [] : [JSON.parse(line) as Trial]));
  private readonly settled = new Set(
    this.earlier.flatMap(({ id, status }) => (["noticed", "fatal", "finished"].includes(status) ? [id] : [])),
  );

  override async importFile(...given: Parameters<TestRunner["importFile"]>): Promise<void> {
    if (product.mutantCoverage !== undefined) product.mutantCoverage.static = {};
    await super.importFile(...given);
    for (const id of Object.keys(product.mutantCoverage?.static ?? {})) this.note({ id, status: "imported" });
  }

  async runTask(test: RunnerTestCase): Promise<void> {
    if (this.settled.has(test.id)) return;
    product.currentTestId = test.id;
    const [begun, begunAt] = [process.cpuUsage(), performance.now()];
    try {
      await TestRunner.getTestFn(test)();
    } finally {
      product.currentTestId = undefined;
    }
    const { user, system } = process.cpuUsage(begun);
    if (user + system <= longest * 1_000) await this.tryAll(test, 10_000 + 10 * (performance.now() - begunAt));
    this.note({ id: test.id, status: "finished" });
  }

  private async tryAll(test: RunnerTestCase, timeoutMs: number): Promise<void> {
    const tried = new Set(this.earlier.filter((trial) => trial.test === test.id).map(({ id }) => id));
    for (const [id, hits] of Object.entries(product.mutantCoverage?.perTest[test.id] ?? {})) {
      if (this.settled.has(id) || tried.has(id)) continue;
      tried.add(id);
      await prepareAgain(test);
      this.note({ id, status: "begun", test: test.id, timeoutMs });
      await this.tryOut(test, id, hits);
    }
    // A test that fails whenever it is repeated would seem to detect every mutation.
    if ([...tried].some((id) => this.settled.has(id))) await prepareAgain(test).then(TestRunner.getTestFn(test));
  }

  private async tryOut(test: RunnerTestCase, id: string, hits: number): Promise<void> {
    // Ends infinite loops: the product throws when it reaches the mutation more often than this.
    Object.assign(product, { activeMutant: id, hitCount: 0, hitLimit: 100 * hits + 1_000 });
    let noticed = false;
    try {
      await TestRunner.getTestFn(test)();
    } catch {
      noticed = true;
    }
    Object.assign(product, { activeMutant: undefined, hitCount: undefined });
    if (noticed) this.settled.add(id);
    this.note({ id, status: noticed ? "noticed" : "survived" });
  }

  private note(trial: Trial): void {
    appendFileSync(this.trials, `${JSON.stringify(trial)}\n`);
  }
}

declare module "vitest" {
  interface ProvidedContext {
    /** Path of a file with one trial per line. After a run that hung was killed, the next one continues from there. */
    readonly trials: string;
  }
}
