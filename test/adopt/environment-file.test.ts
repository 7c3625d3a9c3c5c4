import { expect, test } from "vitest";
import { environmentFileOf } from "../../src/adapters/host/places/systemd/environment-file.ts";
import { onSystemd, serviceSection, startedBy } from "../../src/adapters/host/places/systemd/unit-file.ts";
import { settingsOfUnit } from "../../src/engine/observe/unit-settings.ts";
import { environmentFault } from "../../src/jobs/connect/discovery/definitions.ts";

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

test.each([
  [252, ["/etcd"]],
  [254, ["/etcd", "--name=a"]],
])("on systemd %d, the line after a comment that ends in a backslash gives %j", (version, words) => {
  const section = onSystemd(serviceSection(["[Service]\nEnvironmentFile=/e\nExecStart=/etcd $FLAGS"]), version);
  expect(startedBy({ ...section }, () => "#FLAGS=--old \\\nFLAGS=--name=a\n").arguments).toEqual(words);
});

test.each([
  ["-/etcd --name=${A}", ["/etcd", "--name=a"]],
  [":/etcd --name=${A}", ["/etcd", "--name=${A}"]],
  ["@/etcd member --name=${A}", ["/etcd", "--name=a"]],
  ["|/etcd --name=$A", ["/bin/sh", "-c", "/etcd --name=$A"]],
])("ExecStart=%s starts %j", (line, words) => {
  const section = serviceSection([`[Service]\nEnvironment=A=a\nExecStart=${line}`]);
  expect(startedBy(section, () => undefined).arguments).toEqual(words);
});

test.each([
  [257, undefined],
  [262, "a"],
])("on systemd %d, a variable of UnsetEnvironment= gives the command line %j", (systemd, name) => {
  const text = "[Service]\nEnvironment=FLAGS=--name=a\nUnsetEnvironment=FLAGS\nExecStart=/etcd $FLAGS";
  const settings = settingsOfUnit({ name: "etcd", text, dropIns: [], textOf: () => undefined, systemd });
  expect(settings["--name"]).toBe(name);
  expect(settings["$FLAGS"]).toBeUndefined();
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
