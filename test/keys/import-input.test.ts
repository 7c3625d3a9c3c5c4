/** @module-tag slow */
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { exportLines } from "../../src/data/keys/export-lines.ts";
import { withExportedKeys } from "../../src/data/keys/read-export.ts";

const head = '{"type":"keys","format":1,"revision":"5","prefixBase64":""}';
const exported = `${head}\n{"type":"key","key":"/a","value":"café 😀"}\n{"type":"end","keys":1}\n`;

async function* chunksOf(bytes: Buffer, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

const valueIn = (chunks: AsyncIterable<Buffer>): Promise<string> =>
  withExportedKeys(exportLines(chunks, "file"), { source: "file" }, async (keys) =>
    Buffer.from((await keys.get("/a"))?.value ?? []).toString(),
  );

it.each([
  ["a byte order mark", Buffer.from(`\uFEFF${exported}`)],
  ["CRLF", Buffer.from(exported.replaceAll("\n", "\r\n"))],
  ["CR", Buffer.from(exported.replaceAll("\n", "\r"))],
  ["no last line end", Buffer.from(exported.trimEnd())],
  ["UTF-16LE", Buffer.from(`\uFEFF${exported}`, "utf16le")],
  ["UTF-16BE", Buffer.from(`\uFEFF${exported}`, "utf16le").swap16()],
])("an export with %s is read, however it is cut into chunks", async (_, bytes) => {
  for (const size of [1, 7, 4096]) expect(await valueIn(chunksOf(bytes, size))).toBe("café 😀");
});

const withLine = (line: string): Buffer => Buffer.from(`${head}\r\n${line}\r\n`);

it.each([
  ["line 2: this line has bytes that are not UTF-8", Buffer.from(exported.replace(" 😀", ""), "latin1")],
  ["is compressed with gzip", gzipSync(exported)],
  ["UTF-16 without a byte order mark", Buffer.from(exported, "utf16le")],
  ["is damaged UTF-16 text", Buffer.from(`\uFEFF${exported}`, "utf16le").subarray(0, -1)],
  ["is empty", Buffer.alloc(0)],
  ["line 2: `value` has half of a surrogate pair", withLine('{"type":"key","key":"a","value":"\\ud800"}')],
  ["cut off", withLine('{"type":"key","key":"a')],
  ["a comment", withLine("# keys of today")],
  ["a comma follows", withLine('{"type":"end","keys":0,}')],
  ["several lines", withLine("{")],
  ["JSON array", withLine("[]")],
  ["output of etcdctl", withLine('{"header":{},"kvs":[]}')],
  ["`type` is missing", withLine('{"key":"a","value":""}')],
  ["`type` must be", withLine('{"type":"constructor"}')],
  ["unknown field", withLine('{"type":"key","key":"a","val":""}')],
  ["`value` must be a text in quotes", withLine('{"type":"key","key":"a","value":5}')],
  ["`ttl` is missing", withLine('{"type":"lease","id":"7"}')],
  ["`ttl` must be above 0", withLine('{"type":"lease","id":"7","ttl":0}')],
  ["both `key` and `keyBase64`", withLine('{"type":"key","key":"a","keyBase64":"YQ==","value":""}')],
  ["neither `value` nor", withLine('{"type":"key","key":"a"}')],
  ["the key is empty", withLine('{"type":"key","key":"","value":""}')],
])("an import names its cause: %s", async (words, bytes) => {
  const refusal = { code: "E_KEYS_FILE", message: expect.stringContaining(words) };
  await expect(valueIn(chunksOf(bytes, 1))).rejects.toMatchObject(refusal);
});

it("a line without an end is refused at its limit", async () => {
  async function* endless(): AsyncGenerator<Buffer> {
    for (;;) yield Buffer.alloc(1 << 22, "a");
  }
  await expect(valueIn(endless())).rejects.toThrow("line 1: this line is longer than 128 MiB");
});
