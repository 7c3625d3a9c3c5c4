/** Builds the sound cluster of a layout with quorate, fills it, and backs it up. */
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { put } from "./gateway.ts";
import { ask, patientMs } from "./judge.ts";
import { certificateFlags, issueCertificates, securityOf } from "./login.ts";
import type { Subject } from "./subject.ts";

const keysPerSnapshot = 50;

/** Acknowledged before any disturbance. The first backup has them all, and snapshot N the first N + 1 thirds. */
export const acknowledged: readonly string[] = Array.from({ length: 3 * keysPerSnapshot }, (_, n) => `/kept/${n}`);

export const keep = { last: 2 };

export const releaseOf = (site: Subject): object => ({ sources: ["given"], from: etcdFolder(site.layout.version) });

export async function untilServing(site: Subject): Promise<void> {
  for (const member of site.members)
    await until(async () => (await ask(site, site.clientUrl(member), patientMs)).writes, 120_000);
}

export async function prepare(site: Subject): Promise<void> {
  const { version, snapshotCount, isSecured } = site.layout;
  const cheapLogin = isSecured === true && { "bcrypt-cost": 4 };
  const file = {
    name: "trial",
    ...site.placement(),
    ...securityOf(site),
    etcd: { version, settings: { "quota-backend-bytes": "4MiB", "snapshot-count": snapshotCount, ...cheapLogin } },
    release: releaseOf(site),
    backup: { keep },
  };
  mkdirSync(site.at("tmp"));
  writeFileSync(site.at("cluster.yaml"), JSON.stringify(file, undefined, 2));
  await site.must(process.execPath, [site.main, "up", "--yes"]);
  await issueCertificates(site);
  for (const snapshot of [0, 1, 2]) {
    const keys = acknowledged.slice(snapshot * keysPerSnapshot, (snapshot + 1) * keysPerSnapshot);
    await until(() => put(site, site.clientUrl(0), keys, "value"));
    // etcd commits its database every 100 ms.
    await sleep(300);
    const save = ["snapshot", "save", site.at(`snapshot-${snapshot}.db`), `--endpoints=${site.clientUrl(0)}`];
    await site.must(site.program("etcdctl"), [...save, ...certificateFlags(site)]);
    if (snapshot === 0) keepOlderDatabases(site);
  }
  await site.must(process.execPath, [site.main, "backup"]);
}

/** Nothing has written since etcd's last commit. */
function keepOlderDatabases(site: Subject): void {
  for (const member of site.members) copyFileSync(site.dataOf(member, "member/snap/db"), site.at(`older-${member}.db`));
}
