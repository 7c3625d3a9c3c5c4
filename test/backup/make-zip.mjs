/** `node make-zip.mjs ZIP FILE…` writes a deflated zip, for machines without the program zip. */
import { readFileSync, writeFileSync } from "node:fs";
import { crc32, deflateRawSync } from "node:zlib";

/** @param fields pairs of a width in bytes and a number */
const record = (...fields) =>
  Buffer.concat(
    fields.map(([width, number]) => {
      const bytes = Buffer.alloc(width);
      bytes.writeUIntLE(number, 0, width);
      return bytes;
    }),
  );

const [zip, ...paths] = process.argv.slice(2);
let entries = Buffer.alloc(0);
let directory = Buffer.alloc(0);
for (const path of paths) {
  const content = readFileSync(path);
  const packed = deflateRawSync(content);
  const name = Buffer.from(path);
  const method = record([2, 20], [2, 0], [2, 8], [2, 0], [2, 0x5021]);
  const sizes = record([4, crc32(content)], [4, packed.length], [4, content.length], [2, name.length], [2, 0]);
  const place = record([6, 0], [4, 0], [4, entries.length]);
  directory = Buffer.concat([directory, record([4, 0x02014b50], [2, 20]), method, sizes, place, name]);
  entries = Buffer.concat([entries, record([4, 0x04034b50]), method, sizes, name, packed]);
}
const counts = record([4, 0x06054b50], [4, 0], [2, paths.length], [2, paths.length]);
const end = record([4, directory.length], [4, entries.length], [2, 0]);
writeFileSync(zip, Buffer.concat([entries, directory, counts, end]));
