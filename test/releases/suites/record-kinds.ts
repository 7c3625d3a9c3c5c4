/** Today's build knows every kind of record of a release, in a format at least as new. */
import { expect, it } from "vitest";
import { recordFormats } from "../../../src/base/files/record-format.ts";
import { importBuilt, type Release } from "../releases.ts";

export function recordKindsOf({ folder }: Release): void {
  it("no kind of record is dropped, and no format is lowered", async () => {
    const released = await importBuilt<{ recordFormats: object }>(folder, "base/files/record-format.js");
    const today: Readonly<Record<string, number>> = recordFormats;
    const kinds: [string, number][] = Object.entries(released.recordFormats);
    expect(kinds.map(([kind]) => kind)).toContain("replacements.json");
    expect(kinds.filter(([kind, format]) => (today[kind] ?? 0) < format)).toEqual([]);
  });
}
