import { mkdir, open, readFile, readdir, rm, rmdir } from "node:fs/promises";
import { join } from "node:path";
import { makeRecordsFolder, swapFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { readRecordFile, refuseNewerRecord } from "../../base/files/record-file.ts";
import { recordText, type RecordKind, type StoredRecord } from "../../base/files/record-format.ts";
import type { ScriptNote } from "../../cluster-file/start-script.ts";
import { withEarlierExports } from "./earlier-exports.ts";
import type { Formed, Ledger, Sealer } from "./ledger.ts";
import { savedIn, saveIn, sealExposed, snapshotsFolder } from "./saved-snapshots.ts";
import { appliedFileIn, type SeenChanges } from "./applied-file.ts";

/** The records that end with their cluster. */
const forgotten: readonly RecordKind[] = [
  "formed.json",
  "version.json",
  "roster.json",
  "places.json",
  "unexpected.json",
  "drills.json",
  "rehearsals.json",
  "notes.json",
  "exports.json",
  "clients.json",
  "users.json",
  "replacements.json",
  "paused.json",
  "shared.json",
  "applied.json",
  "seen.json",
];

/** The operator's records as files in the cluster's state folder. Each file is replaced atomically. */
export function openLedger(stateDir: string, sealer?: Sealer): Ledger {
  const runsDir = join(stateDir, "runs");
  const file = (name: string): string => join(stateDir, name);
  const read = (kind: RecordKind): StoredRecord | undefined => readRecordFile(kind, file(kind));
  const write = (kind: RecordKind, value: object): Promise<void> => writeRecord(stateDir, kind, value);
  return {
    async formed() {
      const value = read("formed.json")?.value;
      return isFormed(value) ? value : undefined;
    },
    recordFormed: (formed) => write("formed.json", formed),
    chosenVersion: async () => versionIn(read("version.json")),
    recordVersion: (version) => write("version.json", { version }),
    knownMembers: async () => listIn(read("roster.json")),
    recordKnownMembers: (members) => write("roster.json", members),
    places: async () => listIn(read("places.json")),
    recordPlaces: (places) => write("places.json", places),
    unexpectedMembers: async () => listIn(read("unexpected.json")),
    recordUnexpectedMembers: (members) => write("unexpected.json", members),
    async scriptNotes() {
      const entries = listIn<{ member: string; notes: ScriptNote[] }>(read("notes.json"));
      return Object.fromEntries(entries.map(({ member, notes }) => [member, notes]));
    },
    recordScriptNotes: (byMember) =>
      write(
        "notes.json",
        Object.entries(byMember).map(([member, notes]) => ({ member, notes })),
      ),
    exports: async () => withEarlierExports(stateDir, listIn(read("exports.json"))),
    recordExports: (exports) => write("exports.json", exports),
    clients: async () => listIn(read("clients.json")),
    recordClients: (clients) => write("clients.json", clients),
    appliedFile: async () => appliedFileIn(read("applied.json")?.value),
    recordAppliedFile: (applied) => write("applied.json", applied),
    seenChanges: async () => ({ changes: {}, ...(read("seen.json")?.value as Partial<SeenChanges> | undefined) }),
    recordSeenChanges: (seen) => write("seen.json", seen),
    snapshots: () => savedIn(snapshotsFolder(stateDir)),
    async saveSnapshot(label, stream) {
      await makeRecordsFolder(stateDir);
      await saveIn(snapshotsFolder(stateDir), label, stream, sealer);
    },
    sealSnapshots: async () => sealer && sealExposed(snapshotsFolder(stateDir), sealer),
    drills: async () => listIn(read("drills.json")),
    recordDrills: (reports) => write("drills.json", reports),
    async append(run, lines) {
      await makeRecordsFolder(stateDir);
      await mkdir(runsDir, { recursive: true, mode: 0o700 });
      const handle = await open(join(runsDir, `${run}.jsonl`), "a", 0o600);
      try {
        await handle.writeFile(`${lines.join("\n")}\n`);
        await handle.datasync();
      } finally {
        await handle.close();
      }
    },
    async runs() {
      const names = await ifThere(readdir(runsDir));
      return (names ?? [])
        .filter((name) => name.endsWith(".jsonl"))
        .map((name) => name.slice(0, -".jsonl".length))
        .sort();
    },
    read: (run) => readFile(join(runsDir, `${run}.jsonl`), "utf8"),
    async forget() {
      for (const kind of forgotten) refuseNewerRecord(kind, file(kind));
      for (const name of [...forgotten, "pki"]) await rm(file(name), { recursive: true, force: true });
      for (const name of ["members", "bin"]) await removeEmptyFolders(file(name));
    },
  };
}

/** Remove the folders of local members, deepest first. Folders that still have files, such as old data, stay. */
async function removeEmptyFolders(folder: string): Promise<void> {
  const entries = (await ifThere(readdir(folder, { withFileTypes: true }))) ?? [];
  for (const entry of entries) if (entry.isDirectory()) await removeEmptyFolders(join(folder, entry.name));
  await rmdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "ENOTEMPTY" && error.code !== "ENOENT") throw error;
  });
}

const isFormed = (value: unknown): value is Formed =>
  typeof value === "object" &&
  value !== null &&
  "clusterId" in value &&
  typeof value.clusterId === "string" &&
  "at" in value;

/** Format 1 is the version itself. */
function versionIn(record: StoredRecord | undefined): string | undefined {
  const version = record?.format === 1 ? record.value : (record?.value as { version?: unknown } | undefined)?.version;
  return typeof version === "string" ? version : undefined;
}

export const listIn = <T>(record: StoredRecord | undefined): T[] =>
  Array.isArray(record?.value) ? (record.value as T[]) : [];

export async function writeRecord(folder: string, kind: RecordKind, value: object): Promise<void> {
  await makeRecordsFolder(folder);
  refuseNewerRecord(kind, join(folder, kind));
  // To save time during `up`, the folder is not synced. If a power loss brings the old file back, the next run observes
  // the hosts again.
  await swapFile(join(folder, kind), recordText(kind, value));
}
