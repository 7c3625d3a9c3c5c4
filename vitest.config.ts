import { defineConfig } from "vitest/config";
import { readPromises } from "./test/runner/promises.ts";

// Other runs have their etcd on this machine. A test that looks for one does so on a host of the lab.
process.env["QUORATE_FIND"] = "off";

const smoke = "test/cli/smoke.e2e.test.ts";
const shared = {
  setupFiles: ["test/support/property-seed.ts"],
  tags: readPromises().map(({ tag }) => ({ name: tag })),
  // Nobody waits so long unless something hangs.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  // The runner starts vitest once for each slow file, and each would compile the product again.
  fsModuleCache: true,
};

// test/runner chooses the files, and gives each its turn and its namespace. Without it, files run one at a time.
export default defineConfig({
  test: {
    projects: [
      {
        test: {
          ...shared,
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: ["test/**/*.e2e.test.ts", "test/lab/**"],
          // Files share what a process has loaded, which saves a third of their time; none may leave a module replaced.
          isolate: false,
          maxWorkers: 2,
        },
      },
      { test: { ...shared, name: "smoke", include: [smoke], fileParallelism: false } },
      {
        test: { ...shared, name: "e2e", include: ["test/**/*.e2e.test.ts"], exclude: [smoke], fileParallelism: false },
      },
      {
        test: {
          ...shared,
          name: "lab",
          include: ["test/lab/**/*.lab.test.ts"],
          fileParallelism: false,
        },
      },
    ],
  },
});
