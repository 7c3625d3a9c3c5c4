/** The writes of a case, before and after its backup. */
import { randomBytes } from "node:crypto";
import { insist, putKeys, type Keys } from "../harness/etcdctl.ts";
import { survivorsOf, type RepairCase } from "./case.ts";
import { snapshotCount } from "./settings.ts";
import type { Site } from "./site.ts";

/** Each of these keys has a megabyte. All others begin with a slash. */
export const ballastPrefix = "ballast/";

export const oldestKey = "/oldest";

const through = "etcd-0";

/** @returns all keys of the cluster */
export async function writeBeforeBackup(site: Site, one: RepairCase): Promise<Keys> {
  for (let index = 0; index < (one.megabytes ?? 0); index += 1) {
    const value = randomBytes(750_000).toString("base64");
    const { code, stderr } = await site.etcdctl(through, ["put", `${ballastPrefix}${index}`], value);
    if (code !== 0) throw new Error(`etcd took no ballast\n${stderr}`);
  }
  const entries = one.age === "aged" ? snapshotCount + 1 : 1;
  for (let count = 0; count < entries; count += 1) await insist(site, through, ["put", "/rewritten", "early"]);
  return { [oldestKey]: "oldest", "/rewritten": "early", ...(await putKeys(site, through, "early", 20)) };
}

/** One transaction adds, changes and deletes a key, so a copy has all of that or nothing. @returns all keys */
export async function writeAfterBackup(site: Site, one: RepairCase, backedUp: Keys): Promise<Keys> {
  const transaction = "\nput /late late\nput /rewritten late\ndel /early/0\n\n\n";
  const { code, stdout, stderr } = await site.etcdctl(through, ["txn", "--write-out=json"], transaction);
  if (code !== 0) throw new Error(`etcd took no keys\n${stderr}`);
  const { header } = JSON.parse(stdout) as { header: { revision: number } };
  if (one.quirk === "compacted") await insist(site, through, ["compact", "--physical", String(header.revision)]);
  const kept = Object.entries(backedUp).filter(([key]) => key !== "/early/0");
  return { ...Object.fromEntries(kept), "/late": "late", "/rewritten": "late" };
}

/** etcdutl restores a database whose WAL is damaged, but gets no key out of a WAL alone. */
export const mustKeepLateWrites = (one: RepairCase): boolean => survivorsOf(one).length > 0 || one.fault === "wal";
