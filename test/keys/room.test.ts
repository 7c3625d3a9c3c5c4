import { join } from "node:path";
import { Readable } from "node:stream";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { saveHistory } from "../../src/adapters/records/saved-histories.js";
import { roomIn } from "../../src/base/files/free-space.js";
import { demandScratchRoom } from "../../src/data/backup/scratch-room.js";
import { withExportedKeys } from "../../src/data/keys/read-export.js";
import { copyOfMember } from "../../src/data/upgrade/room.js";
import { smallDisk, type SmallDisk } from "../support/small-disk.js";

const diskBytes = 409_600;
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
