/** Of the databases in a member's data folder, the one that has the most. */
import { posix } from "node:path";
import { DamagedDatabase } from "../../../adapters/etcd/database/bolt-meta.ts";
import type { MemberData } from "./data-folder.ts";
import { checkDatabase, type CheckedDatabase } from "./database-file.ts";
import { Unusable, type FoundFile } from "./found-file.ts";
import { describeLog, readLogAfter } from "./log-beyond.ts";

export interface ChosenDatabase {
  readonly database: CheckedDatabase;
  readonly notes: readonly string[];
}

const nameOf = ({ name }: FoundFile): string => posix.basename(name);

const indexInName = (file: FoundFile): bigint => BigInt(`0x${nameOf(file).slice(0, 16)}`);

export const describeDamage = ({ damage, message }: DamagedDatabase): string =>
  `${damage === "truncated" ? "is cut" : "cannot be used"}: ${message}`;

/** Writes a sound database. @returns notes on what it lacks; undefined when the damage cannot be mended */
export type Mend = (database: string, to: string, segments: readonly FoundFile[]) => Promise<string[] | undefined>;

interface Mender {
  readonly mend: Mend;
  readonly to: string;
  readonly isAllowed: boolean;
}

async function mended({ database, segments }: MemberData, mender: Mender): Promise<ChosenDatabase | undefined> {
  const notes = database && (await mender.mend(database.path, mender.to, segments));
  if (database === undefined || notes === undefined) return undefined;
  if (!mender.isAllowed)
    throw new Unusable("has a database with pages that cannot be read", "add --skip-hash-check to use what is left");
  const checked = await checkDatabase({ ...database, path: mender.to, isCopy: true });
  if (checked instanceof DamagedDatabase) return undefined;
  return {
    database: checked,
    notes: [...notes, ...describeLog(await readLogAfter(segments, checked.index), checked.index)],
  };
}

/** @throws Unusable */
export async function chooseDatabase(data: MemberData, mender?: Mender): Promise<ChosenDatabase> {
  const { database, pending, segments } = data;
  const own = database && (await checkDatabase(database));
  let best = own instanceof DamagedDatabase ? undefined : own;
  const notes: string[] = [];
  for (const file of pending.toSorted((one, other) => Number(indexInName(other) - indexInName(one)))) {
    const checked = await checkDatabase(file);
    if (!(checked instanceof DamagedDatabase)) {
      if (checked.index > (best?.index ?? -1n)) best = checked;
    } else if (indexInName(file) > (best?.index ?? -1n)) notes.push(`${nameOf(file)} ${describeDamage(checked)}`);
  }
  const damage = own instanceof DamagedDatabase ? `db ${describeDamage(own)}` : undefined;
  if (best === undefined) {
    const left = mender && (await mended(data, mender));
    if (left === undefined) throw new Unusable(`has no whole database: ${damage ?? notes.join("; ")}`);
    return left;
  }
  const log = await readLogAfter(segments, best.index);
  if (best !== own) {
    // Only the log shows that a damaged database was not the newer one.
    if (damage !== undefined && log?.log.snapshotIndex !== indexInName(best.file)) {
      const next = `${nameOf(best.file)} beside it is whole, but may be older; name that file to restore it`;
      throw new Unusable(`has a damaged database: ${damage}`, next);
    }
    notes.push(`${nameOf(best.file)} is used in place of db: the member had received it from its leader`);
  }
  return { database: best, notes: [...notes, ...describeLog(log, best.index)] };
}
