/** The catalogue's harms, for members whose WAL may lie elsewhere. */
import { rmSync } from "node:fs";
import { damageWal, harms } from "../harness/harms.ts";
import type { WithFiles } from "../harness/place.ts";
import type { Traits } from "./case.ts";
import { walDirectoryOf } from "./quirks.ts";

const harmsByFault = {
  database: (data) => harms["database overwritten"](data),
  wal: (_data, wal) => damageWal(wal),
  emptied(data, wal) {
    rmSync(wal, { recursive: true, force: true });
    harms.emptied(data);
  },
} satisfies Record<string, (data: string, wal: string) => void>;

export function harmData(
  site: WithFiles,
  traits: Traits,
  fault: keyof typeof harmsByFault,
  members: readonly string[],
): Promise<void> {
  return site.whileDown(members, () => {
    for (const data of members.map((member) => site.dataOf(member)))
      harmsByFault[fault](data, walDirectoryOf(traits, data));
  });
}
