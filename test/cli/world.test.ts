/** Looking up versions of etcd can take seconds, so quorate prints which source it queries. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { contextOf } from "../../src/cli/world.ts";
import { fakeTerminal } from "./fake-terminal.ts";

let folder = "";
let file = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-world-"));
  file = join(folder, "cluster.yaml");
  const release = "{ sources: [official], mirror: 'http://127.0.0.1:1' }";
  writeFileSync(file, `name: demo\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\ntls: off\nrelease: ${release}\n`);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it.each([
  ["once on a terminal", { interactive: true }, 'Asking the source "official" for versions of etcd ...\n'],
  ["not with --json", { interactive: true, json: true }, ""],
  ["not without a terminal", {}, ""],
])("the queried source is printed %s", async (_, options, expected) => {
  const terminal = fakeTerminal({ ...options, file });
  await contextOf(terminal.session).inWorld({}, async (_spec, { release }) => {
    await expect(release.newest("amd64")).rejects.toMatchObject({ code: "E_RELEASE_NOT_FOUND" });
    await release.offers("amd64");
  });
  expect(terminal.err()).toBe(expected);
});
