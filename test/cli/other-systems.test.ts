/** What needs Linux refuses before it writes or connects. Only the name of the system is replaced. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { quorate } from "./memory-terminal.ts";

const platform = Object.getOwnPropertyDescriptor(process, "platform")!;
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-other-system-"));
  const file = "name: one\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\nbackup: { every: 1h }\n";
  writeFileSync(join(folder, "cluster.yaml"), file);
  Object.defineProperty(process, "platform", { ...platform, value: "darwin" });
});
afterEach(() => {
  Object.defineProperty(process, "platform", platform);
  rmSync(folder, { recursive: true });
});

test.each(["plan", "backup schedule --show", "serve --install --show"])("`%s` refuses on a Mac", async (words) => {
  const { code, err } = await quorate(words.split(" "), { cwd: folder });
  expect(code).toBe(1);
  expect(err).toMatch(/E_NEEDS_LINUX[^]*this machine runs darwin/);
  expect(readdirSync(folder)).toEqual(["cluster.yaml"]);
});
