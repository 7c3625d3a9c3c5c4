/** The catalogue's harms, for members whose WAL may lie elsewhere. */
import { rmSync } from "node:fs";
import { damageWal, harms } from "../truth/catalogue/harms.js";
import type { WithFiles } from "../truth/catalogue/place.js";
import type { Traits } from "./case.js";
import { walDirectoryOf } from "./quirks.js";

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
