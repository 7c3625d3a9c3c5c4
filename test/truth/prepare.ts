/** Builds the sound cluster of a layout with quorate, fills it, backs it up, and stops it. */
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { etcdFolder } from "../support/etcd-binaries.js";
import { until } from "../support/until.js";
import { nameOf } from "./case.js";
import { ask, patientMs } from "./judge.js";
import type { Site } from "./site.js";

const keysPerSnapshot = 50;

/** Acknowledged before any disturbance. The first backup has them all, and snapshot N the first N + 1 thirds. */
export const acknowledged: readonly string[] = Array.from({ length: 3 * keysPerSnapshot }, (_, n) => `/kept/${n}`);

export const keep = { last: 2 };

export const releaseOf = (site: Site): object => ({ sources: ["given"], from: etcdFolder(site.layout.version) });

/** Writes as a client does. etcd's HTTP gateway costs no process. @returns whether the write was acknowledged */
export async function put(url: string, key: string, value: string): Promise<boolean> {
  const body = JSON.stringify({ key: btoa(key), value: btoa(value) });
  try {
    const answer = await fetch(`${url}/v3/kv/put`, { method: "POST", body, signal: AbortSignal.timeout(3_000) });
    await answer.text();
    return answer.ok;
  } catch {
    return false;
  }
}

export async function untilServing(site: Site): Promise<void> {
  for (const member of site.members)
    await until(async () => (await ask(site, site.clientUrl(member), patientMs)).writes, 120_000);
}

export async function prepare(site: Site): Promise<void> {
  const { version, snapshotCount } = site.layout;
  const addresses = site.members.map((member) => [
    nameOf(member),
    { client: { port: site.port("client", member) }, peer: { port: site.port("peer", member) } },
  ]);
  const file = {
    name: "trial",
    hosts: "local",
    "allow-single": true,
    tls: "off",
    etcd: { version, settings: { "quota-backend-bytes": "4MiB", "snapshot-count": snapshotCount } },
    members: Object.fromEntries(addresses),
    release: releaseOf(site),
    backup: { keep },
  };
  mkdirSync(site.at("tmp"));
  writeFileSync(site.at("cluster.yaml"), JSON.stringify(file, undefined, 2));
  await site.must(process.execPath, [site.place.main, "up", "--yes"]);
  for (const snapshot of [0, 1, 2]) {
    for (const key of acknowledged.slice(snapshot * keysPerSnapshot, (snapshot + 1) * keysPerSnapshot))
      await until(() => put(site.clientUrl(0), key, "value"));
    // etcd commits its database every 100 ms.
    await sleep(300);
    const save = ["snapshot", "save", site.at(`snapshot-${snapshot}.db`), `--endpoints=${site.clientUrl(0)}`];
    await site.must(site.program("etcdctl"), save);
    if (snapshot === 0) keepOlderDatabases(site);
  }
  await site.must(process.execPath, [site.place.main, "backup"]);
  await site.kill(site.members);
}

function keepOlderDatabases(site: Site): void {
  site.signal(site.members, "SIGSTOP");
  for (const member of site.members)
    copyFileSync(site.of(member, "data/member/snap/db"), site.at(`older-${member}.db`));
  site.signal(site.members, "SIGCONT");
}
