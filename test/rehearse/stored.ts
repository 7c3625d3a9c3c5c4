/** Rehearsals as they are stored. */
import type { Rehearsal } from "../../src/adapters/records/rehearsal.ts";

export const passed = (changes: Partial<Rehearsal> = {}): Rehearsal => ({
  repair: "restore",
  cluster: "shop",
  subject: "backup 0007 of shop",
  at: "2026-03-14T09:30:00.000Z",
  wouldWork: true,
  outageSeconds: 6,
  obstacles: [],
  warnings: [],
  tried: [],
  untried: [],
  ...changes,
});

export const failed = (changes: Partial<Rehearsal> = {}): Rehearsal =>
  passed({
    wouldWork: false,
    outageSeconds: undefined,
    obstacles: [
      { code: "E_NO_SPACE", member: "b", message: "the disk has 3 MiB free", next: "free 200 MiB" },
      { code: "E_NO_SPACE", member: "c", message: "the disk has 4 MiB free", next: "free 199 MiB" },
    ],
    ...changes,
  });
