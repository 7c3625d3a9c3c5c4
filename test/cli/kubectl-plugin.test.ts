/** `kubectl quorate`, with a kubectl that only records its words. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeEach, expect, test } from "vitest";
import { quorate, type Said } from "./memory-terminal.ts";

const cwd = mkdtempSync(join(tmpdir(), "quorate-plugin-"));
const calls = join(cwd, "calls");
writeFileSync(join(cwd, "kubectl"), `#!/bin/sh\necho "$*" >>${calls}\necho '{"items":[]}'\n`, { mode: 0o755 });
beforeEach(() => rmSync(calls, { force: true }));
afterAll(() => rmSync(cwd, { recursive: true }));

const plugin = (line: string): Promise<Said> =>
  quorate(line.split(" "), { cwd, env: { PATH: cwd, HOME: cwd }, width: 200, isKubectlPlugin: true });

test.each(["status -n shop", "-n shop status", "status -nshop", "status --namespace=shop", "recover -n a -n shop"])(
  "`%s` looks for pods in that namespace",
  async (line) => {
    expect((await plugin(line)).err).toContain("no etcd was found in the namespace shop");
    expect(readFileSync(calls, "utf8")).toContain("shop");
  },
);

test("looks for pods also without a flag", async () => {
  expect((await plugin("health")).err).toContain("E_NO_CONTAINER");
});

test.each([
  ["status -n", "-n needs the name of a namespace"],
  ["status -n shop --kube other", "another flag names the cluster"],
  ["up -n shop", "this command does not work on pods"],
])("`%s` is refused before kubectl is run", async (line, words) => {
  expect((await plugin(line)).err).toContain(words);
  expect(existsSync(calls)).toBe(false);
});
