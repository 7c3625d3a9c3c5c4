/** A local cluster with encrypted backups, used through both the command line and the library. */
import { appendFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect } from "vitest";
import type { ArchiveEvent } from "../../src/data/archive/events.ts";
import type { Moment } from "../../src/data/archive/moment.ts";
import { withBackupKeys } from "../../src/data/archive/replayed.ts";
import { readSpecFile } from "../../src/cluster-file/load.ts";
import type { KeyValue, Kv } from "../../src/adapters/etcd/keys/api.ts";
import { runArchive } from "../../src/jobs/archive/archive.ts";
import { openWorld } from "../../src/world/open.ts";
import { until } from "../support/until.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const comparable = (kv: KeyValue) => ({
  ...kv,
  key: Buffer.from(kv.key).toString("latin1"),
  value: Buffer.from(kv.value).toString("latin1"),
});

/** What etcd itself has at a revision. */
export const rangeAt = async (kv: Kv, revision = 0n) =>
  (await kv.range("\0", { rangeEnd: "\0", revision })).kvs.map(comparable);

export type ArchivedCluster = Awaited<ReturnType<typeof archivedCluster>>;

/** @param backup more of the section `backup` @param settings of etcd */
export async function archivedCluster(
  version: string,
  backup = "to: [vault], verify: false",
  settings: Record<string, string> = {},
) {
  const operator = new LocalCluster(version);
  await operator.start(settings);
  const [file, identity] = [join(operator.folder, "cluster.yaml"), await generateX25519Identity()];
  writeFileSync(join(operator.folder, "identity"), identity, { mode: 0o600 });
  appendFileSync(
    file,
    `backup: { ${backup}, encrypt: { identity: identity, recipients: [${await identityToRecipient(identity)}] } }\n`,
  );
  const { spec } = await readSpecFile(file, { cwd: operator.folder, env: operator.env });
  const world = await openWorld(spec);
  const store = await world.backups();
  const { kv, lease } = await world.cluster.member(spec.members[0]?.client.url ?? "").keys();
  const revision = async (): Promise<bigint> => (await kv.range("none")).header?.revision ?? 0n;
  const keysAt = (moment: Moment) =>
    withBackupKeys(store, moment, async (keys) => {
      const all = [];
      for await (const one of keys.list("")) all.push(comparable(one));
      return all;
    });
  return {
    ...{ operator, spec, world, store, kv, lease, revision, keysAt },
    async once(): Promise<ArchiveEvent[]> {
      const events: ArchiveEvent[] = [];
      await runArchive(spec, world, { once: true, onEvent: (event) => events.push(event) });
      return events;
    },
    /** Runs a writer during `work`, and until it has caught up after that. */
    async following(work: (caughtUp: () => Promise<void>, events: ArchiveEvent[]) => Promise<unknown>): Promise<void> {
      const [events, stop] = [[] as ArchiveEvent[], new AbortController()];
      const running = runArchive(spec, world, {
        intervalMs: 100,
        signal: stop.signal,
        onEvent: (one) => events.push(one),
      });
      const caughtUp = async (): Promise<void> => {
        const newest = await revision();
        await Promise.race([
          running,
          until(() => events.some((one) => one.type === "archive-lag" && BigInt(one.revision) >= newest)),
        ]);
      };
      await caughtUp()
        .then(() => work(caughtUp, events))
        .then(caughtUp)
        .finally(() => stop.abort());
      await running;
    },
    expectComplete: async () => expect(await keysAt({ revision: "latest" })).toEqual(await rangeAt(kv)),
    /** Paths of the objects of the newest chain. */
    objects(ending: string, vault = "vault"): string[] {
      const folder = join(operator.folder, vault, "archive");
      const chain = join(folder, readdirSync(folder).sort().at(-1) ?? "");
      return readdirSync(chain)
        .filter((name) => name.endsWith(ending))
        .sort()
        .map((name) => join(chain, name));
    },
    leave: () => world.close().then(() => operator.leave()),
  };
}
