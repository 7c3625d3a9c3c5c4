/** A part of a pod's file arrives whole, although its zeros are not sent. The helper is a shell on this machine. */
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { readSparse } from "../../src/adapters/host/places/container/read-sparse.ts";

const length = 2 ** 20;
const head = 2 ** 17;

async function readSecondPart(content: Buffer, name = "db") {
  const volume = mkdtempSync(join(tmpdir(), "quorate-sparse-"));
  const shell = openLocalShell("etcd-0");
  onTestFinished(() => shell.close().then(() => rmSync(volume, { recursive: true })));
  writeFileSync(join(volume, "db"), Buffer.concat([randomBytes(length), content]));
  symlinkSync("db", join(volume, "link"));
  const run = vi.spyOn(shell, "run");
  const parts: Uint8Array[] = [];
  const answer = (bytes: Uint8Array): void => void parts.push(bytes);
  const isRead = await readSparse(shell, { do: "read-part", path: join(volume, name), offset: length, length, answer });
  return { isRead, parts, sentBytes: (await run.mock.results[0]!.value).stdout.length };
}

const zerosWith = (text: string, at: number): Buffer => Buffer.alloc(length).fill(text, at, at + text.length);

test.each([
  ["zeros after its head", zerosWith("x", head - 1), head],
  ["one byte after its head", zerosWith("x", head), length],
  ["a newline as its last byte", zerosWith("\n", length - 1), length],
  ["the script's own word", zerosWith("end\n\n\n\n\n\n", head), length],
  ["random bytes", randomBytes(length), length],
  ["zeros up to an early end", Buffer.alloc(length - 1), length - 1],
  ["no bytes", Buffer.alloc(0), 0],
])("a part with %s arrives unchanged", async (_, content, sent) => {
  const { parts, sentBytes } = await readSecondPart(content);
  expect([parts.map((part) => content.equals(part)), sentBytes]).toEqual([[true], sent]);
});

test.each(["missing", "link"])("a file that cannot be read is not taken for zeros: %s", async (name) => {
  expect(await readSecondPart(Buffer.alloc(length), name)).toMatchObject({ isRead: false, parts: [] });
});
