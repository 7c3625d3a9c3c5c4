/** The vitest reporter through which the runner learns the results. */
import { relative } from "node:path";
import type { SerializedError } from "vitest";
import type { Reporter, TestModule, Vitest } from "vitest/node";
import { isPromise } from "./promises.ts";
import { report } from "./report.ts";

/** The first lines of each message, joined. For a failed property, they contain its counterexample. */
function reasonOf(errors: readonly SerializedError[] = []): string {
  const firstLines = errors.map(({ message }: Partial<SerializedError>) => (message ?? "").trim().split(/\s*\n\s*/, 3));
  return firstLines.map((lines) => lines.join(" ").slice(0, 240)).join("; ");
}

function reportErrors(file: string, test: string, errors: readonly SerializedError[]): void {
  if (errors.length > 0) report({ kind: "test", file, test, state: "failed", why: reasonOf(errors) });
}

export default class RunnerReporter implements Reporter {
  #onlyTagged = false;

  onInit({ config }: Vitest): void {
    this.#onlyTagged = config.tagsFilter !== undefined;
  }

  onTestCaseResult(): void {
    report({ kind: "progress" });
  }

  onTestModuleEnd(module: TestModule): void {
    const file = relative(process.cwd(), module.moduleId);
    for (const test of module.children.allTests()) {
      const { state, errors } = test.result();
      if (this.#onlyTagged && !test.tags.some(isPromise)) report({ kind: "left out", file });
      else report({ kind: "test", file, test: test.fullName, state, why: reasonOf(errors) });
    }
    // Errors in hooks, and in files that cannot be loaded, are not in the result of a test.
    for (const suite of module.children.allSuites()) reportErrors(file, suite.fullName, suite.errors());
    reportErrors(file, "(the file itself)", module.errors());
    const { collectDuration, duration } = module.diagnostic();
    report({ kind: "file ended", file, seconds: (collectDuration + duration) / 1_000 });
  }

  onTestRunEnd(_modules: readonly TestModule[], errors: readonly SerializedError[]): void {
    reportErrors("", "(outside of any test)", errors);
    report({ kind: "run ended" });
  }
}
