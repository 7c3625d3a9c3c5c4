/** Stages the fault of a case, and waits until it shows. */
import { setTimeout as pause } from "node:timers/promises";
import { insist, makeLeader, untilServing } from "../harness/etcdctl.ts";
import { quorumOf, survivorsOf, victimsOf, type RepairCase } from "./case.ts";
import { harmData } from "./harm-data.ts";
import { lastBootstrapOf } from "./settings.ts";
import type { Site } from "./site.ts";
import { joinsWhenEmpty } from "./start-scripts.ts";

/** etcd commits its database a tenth of a second after a write. */
const commitMs = 500;
const crashMs = 120_000;
/** A member without data may also wait for its peers for ever. */
const emptyStartMs = 12_000;
/** A script that adds its member again may need several starts for that. */
const scriptsJoinMs = 60_000;
/** A leader without a quorum steps down within two election timeouts. */
const stepDownMs = 2_500;

export async function stageFault(site: Site, one: RepairCase): Promise<void> {
  const victims = victimsOf(one);
  const survivors = survivorsOf(one);
  if (survivors[0] !== undefined) await makeLeader(site, survivors[0]);
  // A linearizable read shows that the member has applied every write.
  await untilServing(site);
  await pause(commitMs);
  if (one.fault === "gone" || one.fault === "replaced") await site.loseHosts(victims);
  else await harmData(site, one, one.fault, victims);
  if (one.fault === "replaced") await site.replaceHosts(victims, (member) => lastBootstrapOf(one, member));
  const untilShown = one.fault === "database" || one.fault === "wal" ? untilCrashed : untilSettled;
  if (one.fault !== "gone") await Promise.all(victims.map((member) => untilShown(site, member)));
  if (untilShown === untilSettled && one.fault !== "gone" && joinsWhenEmpty(one) && survivors.length >= quorumOf(one))
    await insist(site, victims[0] ?? "", ["get", "/"], scriptsJoinMs).catch(() => undefined);
  if (survivors.length < quorumOf(one) || one.fault === "gone") await pause(stepDownMs);
}

async function untilCrashed(site: Site, member: string): Promise<void> {
  const end = Date.now() + crashMs;
  while (!(await site.hasExited(member))) {
    if (Date.now() > end) throw new Error(`${member} has not crashed on its damaged data`);
    await pause(500);
  }
}

async function untilSettled(site: Site, member: string): Promise<void> {
  const end = Date.now() + emptyStartMs;
  while (Date.now() < end && !(await site.hasExited(member))) {
    if ((await site.etcdctl(member, ["get", "/", "--command-timeout=2s"])).code === 0) return;
    await pause(500);
  }
}
