import { join } from "node:path";
import { expect, test } from "vitest";
import { writeBoltFile } from "../../src/adapters/etcd/database/bolt-writer.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { inWorkFolder } from "../../src/base/files/work-folder.ts";
import { restoreLines } from "../../src/render/restore-text.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { prepareRestore } from "../../src/jobs/restore/prepare-restore.ts";
import type { FetchedSnapshot } from "../../src/jobs/restore/restore-source.ts";
import { running } from "../fake/restoring.ts";

const peersRow = (readMembers: NonNullable<FetchedSnapshot["readMembers"]>): Promise<string | undefined> =>
  inWorkFolder(async (folder) => {
    const world = await running();
    const session = world.session();
    const file = join(folder, "empty.db");
    await writeBoltFile(file, new Map([["key", []]]));
    const fetched = { file, title: "a sample", at: 0, others: [], keys: 0, provenMs: 1, readMembers };
    const source = { asked: "", fetch: async () => fetched };
    const prepared = await prepareRestore(await survey(world.spec, session), session, {
      source,
      folder,
      bumpRevision: 0n,
    });
    return restoreLines(world.spec, prepared, 200).find((line) => line.startsWith("  peers"));
  });

const entry = (name: string, url: string) => ({ id: "1", name, peerUrls: [url], clientUrls: [], isLearner: false });

test("the plan of a restore names each member that gets another peer URL than the backup has", async () => {
  const listed = [
    entry("a", "https://10.64.3.7:2380"),
    entry("b", "https://b.etcd:2380"),
    entry("x", "https://x:2380"),
  ];
  expect(await peersRow(async () => listed)).toBe(
    "  peers     b gets the peer URL https://10.64.3.8:2380, and had https://b.etcd:2380 in the backup",
  );
});

test("a member list that cannot be read does not prevent the restore", async () => {
  expect(await peersRow(() => Promise.reject(new QuorateError("E_SNAPSHOT", "it is damaged")))).toBeUndefined();
});
