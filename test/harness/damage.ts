/** The damages among which a generated case chooses. A new one changes the case of every seed. */
import { closeSync, copyFileSync, existsSync, openSync, readdirSync, readSync, rmSync, truncateSync } from "node:fs";
import { dirname, join } from "node:path";
import { harms, overwrite } from "./harms.ts";

export interface MemberFiles {
  /** The folder `member` of the data. */
  readonly member: string;
  /** A copy of the database from the middle of the history. */
  readonly olderDatabase: string;
}

const databaseOf = ({ member }: MemberFiles): string => join(member, "snap", "db");

const filesIn = (folder: string, ending: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(ending))
    .sort()
    .map((name) => join(folder, name));

/** The newest file of the log, and the length of its records: the rest is preallocated. */
function newestLog({ member }: MemberFiles): { path: string; used: number } {
  const path = filesIn(join(member, "wal"), ".wal").at(-1) ?? "";
  const bytes = Buffer.alloc(1 << 20);
  const file = openSync(path, "r");
  readSync(file, bytes);
  closeSync(file);
  return { path, used: bytes.findLastIndex((byte) => byte !== 0) + 1 };
}

export const damages = {
  none: () => undefined,
  "data removed": ({ member }) => harms["data removed"](dirname(member)),
  "log removed": ({ member }) => rmSync(join(member, "wal"), { recursive: true }),
  "log cut"(files) {
    const { path, used } = newestLog(files);
    truncateSync(path, used - 5);
  },
  "log torn"(files) {
    const { path, used } = newestLog(files);
    const sector = Math.floor((used - 1) / 512) * 512;
    overwrite(path, sector, Buffer.alloc(used - sector));
  },
  "log record bad"(files) {
    const { path, used } = newestLog(files);
    overwrite(path, Math.floor(used * 0.8), Buffer.alloc(16, 0x5a));
  },
  "database removed": (files) => rmSync(databaseOf(files)),
  "database cut": (files) => truncateSync(databaseOf(files), 3 * 4096),
  "database overwritten": ({ member }) => harms["database overwritten"](dirname(member)),
  "database older"(files) {
    if (existsSync(files.olderDatabase)) copyFileSync(files.olderDatabase, databaseOf(files));
  },
  "snapshots removed"({ member }) {
    for (const path of filesIn(join(member, "snap"), ".snap")) rmSync(path);
  },
} satisfies Record<string, (files: MemberFiles) => void>;

export type Damage = keyof typeof damages;
