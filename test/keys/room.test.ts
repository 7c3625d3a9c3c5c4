/** @module-tag slow */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { saveHistory } from "../../src/adapters/records/saved-histories.ts";
import { roomIn } from "../../src/base/files/free-space.ts";
import { demandScratchRoom } from "../../src/data/backup/scratch-room.ts";
import { withExportedKeys } from "../../src/data/keys/read-export.ts";
import { copyLog } from "../../src/data/upgrade/copy-log.ts";
import { copyOfMember } from "../../src/data/upgrade/room.ts";
import { smallDisk, type SmallDisk } from "../support/small-disk.ts";

const diskBytes = 409_600;
/** A Raft request that puts 1 MiB under the key "k". */
const largePut = Buffer.concat([Buffer.from("228780400a016b12808040", "hex"), Buffer.alloc(2 ** 20, "v")]);
let disk: SmallDisk;

beforeEach(async () => {
  disk = await smallDisk(diskBytes);
  vi.stubEnv("TMPDIR", disk.path);
});

afterEach(async () => {
  vi.unstubAllEnvs();
  await disk.unmount();
});

test.each([
  [undefined, 368_640],
  [400_000, 9_600],
  [500_000, 0],
])("a reserve of %s leaves room for %i bytes", (reserve, room) => {
  expect(roomIn(disk.path, reserve)).toBe(room);
});

test("an import ends before it takes the last tenth of the disk", async () => {
  const value = "v".repeat(10_000);
  const lines = Array.from({ length: 38 }, (_, n) => JSON.stringify({ type: "key", key: `/app/${n}`, value }));
  const read = (count: number) =>
    withExportedKeys(lines.slice(0, count), { source: "keys.jsonl", partial: true }, async () => "read");
  expect(await read(36)).toBe("read");
  await expect(read(38)).rejects.toMatchObject({
    code: "E_NO_SPACE",
    message: expect.stringContaining(`reading keys.jsonl needs more room in TMPDIR (${disk.path})`),
  });
});

test("a history is not saved unless as much room stays free", async () => {
  const about = { clusterId: "c1", bytes: BigInt(diskBytes / 2 + 1), now: 0 };
  const saving = saveHistory(join(disk.path, "records"), about, () => Readable.from([]));
  await expect(saving).rejects.toThrow("too little room to save etcd's history");
});

test("the copy for an upgrade check names the room that it leaves free", () => {
  expect(() => demandScratchRoom(disk.path, 4096, copyOfMember)).toThrow(/if 1(\.0)? GiB is to stay free/);
});

test("the copy of a long WAL ends when the room does, and names no size that it does not know", async () => {
  vi.unstubAllEnvs();
  await disk.unmount();
  disk = await smallDisk(80 * 2 ** 20);
  const data = join(disk.path, "data");
  mkdirSync(join(data, "member", "wal"), { recursive: true });
  const copying = copyLog({
    files: {
      async readLog(_from, onEntry) {
        for (let index = 1n; ; index += 1n) onEntry?.({ term: 1n, index, isChange: false, data: largePut });
      },
    },
    identity: { clusterId: "c1", memberId: "a1" },
    snapshot: undefined,
    applied: 0n,
    data,
  });
  await expect(copying).rejects.toThrow("its copy needs more room in TMPDIR");
});
