/** Restores in a fake world. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Member } from "../../src/adapters/etcd/cluster.ts";
import { writeBoltFile } from "../../src/adapters/etcd/database/bolt-writer.ts";
import type { KeyClient } from "../../src/adapters/etcd/keys/api.ts";
import { inWorkFolder } from "../../src/base/files/work-folder.ts";
import type { ScratchEtcd } from "../../src/data/backup/store.ts";
import type { RestoreChoices } from "../../src/jobs/restore/options.ts";
import { restoreSurveyor } from "../../src/jobs/restore/survey-restore.ts";
import type { Survey } from "../../src/jobs/run/survey/survey.ts";
import { withWayBack } from "../../src/jobs/restore/survey-undo.ts";
import { attempt, type Attempt, type AttemptOptions } from "./attempt.ts";
import { FakeWorld, type FakeSession } from "./fake-world.ts";
import { sampleSpec, type SampleSpecOptions } from "./sample-spec.ts";

/** Its members answer how many keys they have. */
export class CountingWorld extends FakeWorld {
  count = 0n;

  override session(...given: Parameters<FakeWorld["session"]>): FakeSession {
    const { cluster, ...rest } = super.session(...given);
    const keys = async () => ({ kv: { range: async () => ({ count: this.count, kvs: [] }) } }) as unknown as KeyClient;
    const scratchEtcd = async (): Promise<ScratchEtcd> => {
      const kv = { range: async () => ({ count: 0n }) };
      const empty = { status: async () => ({ revision: 1n }), keys: async () => ({ kv }) };
      return { member: empty as unknown as Member, stop: async () => undefined };
    };
    return { ...rest, scratchEtcd, cluster: { ...cluster, member: (url) => ({ ...cluster.member(url), keys }) } };
  }
}

export async function running(options: SampleSpecOptions = {}): Promise<CountingWorld> {
  const world = new CountingWorld(sampleSpec(options));
  await attempt(world);
  return world;
}

type Options = AttemptOptions & Partial<Pick<RestoreChoices, "anew" | "fence" | "bumpRevision">> & { asked?: string };

/** Adds the restore of an empty database to a survey. @param kept the folder for files that the run will send */
export const restoring =
  (options: Options = {}, kept?: string) =>
  async (surveyed: Survey, session: FakeSession): Promise<Survey> => {
    const folder = kept ?? mkdtempSync(join(tmpdir(), "quorate-restore-"));
    const file = join(folder, "empty.db");
    await writeBoltFile(file, new Map([["key", []]]));
    const fetched = { file, title: "a sample", at: 0, others: [], version: surveyed.version, keys: 0, provenMs: 1 };
    const source = { asked: options.asked ?? "", fetch: async () => fetched };
    const { closer } = restoreSurveyor(session, { source, folder, bumpRevision: 0n, ...options });
    return closer(surveyed).finally(() => kept ?? rmSync(folder, { recursive: true }));
  };

export const restore = (world: FakeWorld, options: Options = {}): Promise<Attempt> =>
  inWorkFolder((folder) => attempt(world, { ...options, goal: "restored", closer: restoring(options, folder) }));

export const undo = (world: FakeWorld, options: AttemptOptions = {}): Promise<Attempt> =>
  attempt(world, { ...options, goal: "restore-undone", closer: withWayBack });

export const killedIn = (title: string): AttemptOptions => ({
  onEvent: (event, session) => void (event.type === "stage-started" && event.title.startsWith(title) && session.kill()),
});
