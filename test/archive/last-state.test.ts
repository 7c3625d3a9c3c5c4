import { expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { lastState, laterData } from "../../src/data/archive/last-state.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chainWith, range } from "./chains.ts";

/** The backup has revision 7. @param damaged the first revision that cannot be applied */
async function restored(spans: readonly (readonly [number, number])[], damaged = Infinity, hasRoom = true) {
  const { store, backup, write } = await chainWith();
  for (const [first, last] of spans) await write(first, last);
  const later = await laterData(store, await readCatalogue(store), backup);
  return (
    later &&
    lastState(
      later,
      async (_, revision, onApplied) => {
        for (const applied of range(8, Number(revision))) {
          if (applied === damaged) throw new QuorateError("E_ARCHIVE_BROKEN", "a segment is damaged");
          onApplied(BigInt(applied));
        }
        if (!hasRoom && revision > 7n) throw new QuorateError("E_NO_SPACE", "there is no room");
        return revision;
      },
      async () => undefined,
    )
  );
}

test("nothing follows a backup without an archive", async () => {
  expect(await restored([])).toBeUndefined();
});

test("a whole archive is replayed to its end", async () => {
  expect(await restored([[8, 12]])).toEqual({ state: 12n, obstacle: undefined });
});

test("the replay ends before a gap, which is named", async () => {
  const spans = [
    [8, 9],
    [11, 12],
  ] as const;
  expect(await restored(spans)).toEqual({ state: 9n, obstacle: "the archive lacks revision 10" });
});

test("a gap right after the backup is named too", async () => {
  expect(await restored([[9, 12]])).toEqual({ state: undefined, obstacle: "the archive lacks revision 8" });
});

test.each([8, 11])("the replay ends before damage at revision %i", async (damaged) => {
  expect(await restored([[8, 12]], damaged)).toEqual({ state: BigInt(damaged - 1), obstacle: "a segment is damaged" });
});

test("a replay that cannot be written still gives the backup", async () => {
  expect(await restored([[8, 12]], Infinity, false)).toEqual({ state: 7n, obstacle: "there is no room" });
});
