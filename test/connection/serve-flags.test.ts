/** What `serve` accepts without a cluster file. Nothing is dialled. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";

const cwd = mkdtempSync(join(tmpdir(), "quorate-serve-"));
writeFileSync(join(cwd, "one.yaml"), "endpoints: [127.0.0.1:1]\nbackup: { to: [vault], every: 1h }\n");
afterAll(() => rmSync(cwd, { recursive: true }));

const serve = (...words: string[]) => quorate(["serve", ...words], { cwd, env: { HOME: cwd }, width: 200 });

it.each([
  ["endpoints beside a file", ["one.yaml", "--endpoints", "127.0.0.1:1"], "exclude each other"],
  ["a unit for endpoints", ["--dry-run", "--endpoints", "127.0.0.1:1"], "`quorate init --endpoints 127.0.0.1:1`"],
  ["a unit with a password", ["one.yaml", "--dry-run", "--user", "ann:hush"], "--password-file"],
  ["a CA that cannot be read", ["--endpoints", "127.0.0.1:1", "--cacert", "missing.pem"], "missing.pem"],
])("refuses %s", async (_, words, text) => {
  const { code, out, err } = await serve(...words);
  expect(code).toBe(1);
  expect(err).toContain(text);
  expect(out + err).not.toContain("hush");
});

it("the unit of a connection file may write its records and its vault, and names the password's file", async () => {
  const { code, out } = await serve("one.yaml", "--dry-run", "--user", "ann", "--password-file", "secret");
  expect(code).toBe(0);
  const writable = out.match(/^ReadWritePaths=.*/gm)?.join(" ");
  expect(writable).toContain(join(cwd, ".quorate", "etcd"));
  expect(writable).toContain(join(cwd, "vault"));
  expect(/^ExecStart=(.*\\\n)*.*/m.exec(out)?.[0]).toContain(join(cwd, "secret"));
});
