import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { farBehind } from "../../src/data/archive/catch-up.ts";
import type { ArchiveEvent } from "../../src/data/archive/events.ts";
import { connect } from "../../src/index.ts";
import { op, openClient } from "../etcd-client/client.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { smallDisk } from "../support/small-disk.ts";

const version = "3.5.30";
let etcd: RealEtcd;
beforeAll(async () => void (etcd = await realEtcd({ version, tls: false, args: ["--unsafe-no-fsync"] })));
afterAll(() => etcd?.remove());

/** Ends the writer at its first warning, and so before its watch. */
async function warningWithoutRoom(cluster: Awaited<ReturnType<typeof connect>>) {
  const disk = await smallDisk(1 << 20);
  onTestFinished(() => disk.unmount());
  vi.stubEnv("TMPDIR", disk.path);
  const stop = new AbortController();
  const onEvent = (event: ArchiveEvent) => (event.type === "archive-problem" ? stop.abort(event) : undefined);
  await Promise.allSettled([cluster.archive({ once: true, signal: stop.signal, onEvent })]);
  vi.unstubAllEnvs();
  return JSON.stringify(stop.signal.reason);
}

it("archives a long backlog without a watch of it, and the next writer continues from there", async () => {
  const url = etcd.members[0]!.clientUrl;
  const env = { ...process.env, XDG_STATE_HOME: etcd.folder, PATH: `${etcdFolder(version)}:${process.env["PATH"]}` };
  const cluster = await connect({ endpoints: [url], env, vaults: { from: [join(etcd.folder, "vault")] } });
  async function once(): Promise<string[]> {
    const events: ArchiveEvent[] = [];
    await cluster.archive({ once: true, onEvent: (event) => void events.push(event) });
    return events.map(({ type }) => type).filter((type) => /snapshot|catching|problem/.test(type));
  }
  const client = openClient(url, { tls: async () => undefined, deadline: 60_000 });
  await client.kv.put("gone", "1");
  expect(await once()).toEqual(["archive-snapshot"]);
  await client.kv.put("gone", "2");
  expect(await once()).toEqual([]);
  for (let sent = 0; sent <= farBehind; sent += 500)
    await Promise.all(Array.from({ length: 500 }, (_, at) => client.kv.put(`key/${at}`, `${sent}`)));
  await client.kv.txn({ success: [op.deleteRange("gone"), op.put("last", "1")] });
  await client.close();

  expect(await warningWithoutRoom(cluster)).toContain("a snapshot needs");
  expect(await once()).toEqual(["archive-catching-up"]);
  const metrics = await (await fetch(`${url}/metrics`)).text();
  expect(Number(/^etcd_debugging_mvcc_events_total (\S+)$/m.exec(metrics)?.[1])).toBeLessThan(100);
  await etcd.etcdctl("put", "last", "2");
  expect(await once()).toEqual([]);
  for (const revision of [50_000n, "latest"] as const) {
    const archived: string[] = [];
    await cluster.readKeys({ revision }, async (keys) => {
      for await (const { key, value } of keys.list("")) archived.push(`${Buffer.from(key)}\n${Buffer.from(value)}\n`);
    });
    const { stdout } = await etcd.etcdctl("get", "--prefix", "", "--rev", revision === "latest" ? "0" : `${revision}`);
    expect(archived.join("")).toBe(stdout);
  }
});
