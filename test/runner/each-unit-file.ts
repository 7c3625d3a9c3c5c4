/** vitest runs this before each unit test file. The files share a process, so each reports its own CPU time. */
import { relative } from "node:path";
import { afterAll, expect } from "vitest";
import { cpuSecondsOf } from "../lab/process.js";
import { report } from "./report.js";

const before = cpuSecondsOf(process.pid);

afterAll(() => {
  const file = relative(process.cwd(), expect.getState().testPath ?? "");
  report({ kind: "cpu of file", file, seconds: cpuSecondsOf(process.pid) - before });
});
