import { expect, test } from "vitest";
import { environmentFileOf } from "../../src/adapters/host/places/systemd/environment-file.js";
import { serviceSection } from "../../src/adapters/host/places/systemd/unit-file.js";
import { environmentFault } from "../../src/jobs/connect/discovery/definitions.js";

test.each([
  ["# c\rA=1\rB=2\r", { A: "1", B: "2" }],
  ["A=1 \r\nB='2'\r\n", { A: "1", B: "2" }],
  ['A="1\nB=2"\n', { A: "1\nB=2" }],
  ['A="1" # c\n', { A: "1# c" }],
  ["A=1\\\\\nB=2", { A: "1\\", B: "2" }],
  ["A=1\\\r\n2", { A: "1" }],
  ["export A=1\nB=it's", { B: "it's" }],
])("the environment file %j is read as systemd reads it", (text, variables) => {
  expect(environmentFileOf(text)).toEqual(variables);
});

test("a line of a unit ends at a bare CR, and after a doubled backslash", () => {
  expect(serviceSection(["[Service]\rExecStart=/etcd \\\\\rUser=a\r"])).toEqual({
    ExecStart: ["/etcd \\\\"],
    User: ["a"],
  });
});

test.each([
  ["-/e", "was not read beyond its first 256 KiB", { "/e": "#".repeat(262_144) }],
  ["/e", "cannot be read", {}],
  ["-/e", undefined, {}],
  ["/e", undefined, { "/e": "A=1" }],
])("the fault of EnvironmentFile=%s is: %s", (path, what, texts) => {
  expect(environmentFault({ EnvironmentFile: [path] }, texts)?.what).toBe(what);
});
