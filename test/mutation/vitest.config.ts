import { existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

const root = fileURLToPath(new URL("../../", import.meta.url));
/** The folder into which scripts/mutate.mjs has written the mutated product. */
const work = process.env["QUORATE_MUTATIONS"] ?? "";

/** The tests that detect most mutations come first, so that the others have fewer mutations to test. */
const mostEffective = [
  ...["rare-answers", "restoring", "recovering", "phase-records", "stage", "wait-limits", "places"],
  ...["waiting", "restore-member", "records", "actions", "every-kind", "every-fact", "answers", "values", "quorum"],
  // Whole runs take a hundred times as long, so they come after the tests of their parts.
  ...["restarts", "lock", "journal", "guards", "outcome", "watcher", "conversation", "final-observation", "executor"],
  ...["situations", "life-plans", "trust-plans", "upkeep-plans", "auth-plans", "hazard-pages"],
];

class MostEffectiveFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification): number => {
      const index = mostEffective.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`));
      return index < 0 ? mostEffective.length : index;
    };
    return files.toSorted((a, b) => place(a) - place(b) || (a.moduleId < b.moduleId ? -1 : 1));
  }
}

export default defineConfig({
  root,
  plugins: [
    {
      name: "load the product with all mutations, which can be activated one by one",
      enforce: "pre",
      load(id) {
        const path = join(work, "product", relative(root, id));
        return existsSync(path) ? readFileSync(path, "utf8") : null;
      },
    },
  ],
  test: {
    include: ["test/**/*.test.ts"],
    // The last three test complete worlds, which is slow; other tests here cover the same code.
    exclude: [
      ...["**/*.e2e.test.ts", "**/*.lab.test.ts"],
      ...["**/plan/one-of-each.test.ts", "**/plan/plans.test.ts", "**/plan/stuck.test.ts"],
    ],
    runner: "test/mutation/runner.ts",
    provide: { trials: join(work, "trials") },
    sequence: { sequencer: MostEffectiveFirst },
    // One thread imports everything once. When it hangs, its process is killed.
    pool: "threads",
    isolate: false,
    // A mutation may leave a rejected promise behind.
    dangerouslyIgnoreUnhandledErrors: true,
    fileParallelism: false,
    // On a busy machine, a test may take ten times as long. The parent process kills tests that hang.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
