import { defineConfig } from "vitest/config";
import { everyFile, smokeFile } from "./test/runner/files.ts";
import { readPromises } from "./test/runner/promises.ts";
import { fileTags, hasTag } from "./test/runner/tags.ts";

// Other runs have their etcd on this machine. A test that looks for one does so on a host of the lab.
process.env["QUORATE_FIND"] = "off";

const mocking = everyFile().filter((file) => hasTag(file, "mocks"));

const shared = {
  setupFiles: ["test/support/property-seed.ts"],
  tags: [
    ...readPromises().map(({ tag }) => ({ name: tag })),
    ...Object.entries(fileTags).map(([name, description]) => ({ name, description })),
  ],
  // Nobody waits so long unless something hangs.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  fsModuleCache: true,
};

/**
 * Node loads all but the test files, in half of Vite's time. `experimental.viteModuleRunner: false` is slower than
 * both, since it sends a message for each import.
 */
const loadedByNode = { ...shared, server: { deps: { external: [/(?<!\.test)\.ts$/, /\/scripts\/[\w-]+\.mjs$/] } } };

/** Files share what a process has loaded and compiled, so each must restore what it replaces. */
const sharingProcesses = { isolate: false, maxWorkers: 2 };

// test/runner chooses the files, and gives each its turn and its namespace. Without it, real files run one at a time.
export default defineConfig({
  test: {
    projects: [
      {
        test: {
          ...loadedByNode,
          ...sharingProcesses,
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: ["test/**/*.e2e.test.ts", "test/lab/**", ...mocking],
        },
      },
      { test: { ...shared, ...sharingProcesses, name: "mocks", include: mocking } },
      { test: { ...loadedByNode, name: "smoke", include: [smokeFile], fileParallelism: false } },
      {
        test: {
          ...loadedByNode,
          name: "e2e",
          include: ["test/**/*.e2e.test.ts"],
          exclude: [smokeFile, ...mocking],
          fileParallelism: false,
        },
      },
      { test: { ...loadedByNode, name: "lab", include: ["test/lab/**/*.lab.test.ts"], fileParallelism: false } },
    ],
  },
});
