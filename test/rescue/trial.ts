/** One case: breaks a cluster, tries the ways by hand on copies, and then lets quorate rescue the cluster itself. */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Verdict } from "../cases/kind.ts";
import type { Transcript } from "../cases/transcript.ts";
import { said } from "../support/ended.ts";
import type { RescueCase } from "./cases.ts";
import { damages } from "../harness/damage.ts";
import { liveThrough } from "./history.ts";
import { login, RescueCluster } from "./rescue-cluster.ts";

/** 3.5.16 keeps promoted learners as learners in its database. */
export const versions = ["3.4.23", "3.5.16", "3.5.30", "3.6.16", "3.7.3"];

interface Way {
  readonly name: string;
  readonly keys: readonly string[];
}

/** Thrown when quorate got less than by hand. */
class Less extends Error {}

/** A case also fails for a fault before the damage or after the rescue. One that fails keeps its folder. */
export async function runCase(one: RescueCase, transcript: Transcript): Promise<Verdict> {
  const cluster = new RescueCluster(one);
  const verdict = await compare(cluster, one).catch((error: Error): Verdict => {
    const label = error instanceof Less ? "got less than by hand" : "failed for another reason";
    return { outcome: "failed", complaint: `${error.message} (${cluster.folder})`, acts: [], labels: [label] };
  });
  await cluster.close();
  transcript.note(cluster.transcript.join("\n"));
  if (verdict.outcome === "passed") rmSync(cluster.folder, { recursive: true, force: true });
  return verdict;
}

async function compare(cluster: RescueCluster, one: RescueCase): Promise<Verdict> {
  await liveThrough(cluster, one);
  for (const [index, damage] of one.damage.entries()) damages[damage](cluster.filesOf(index));
  const best = await bestByHand(cluster, one);
  const byHand = `by hand ${best[0]?.keys.length ?? 0} of ${cluster.written.length} keys (${best[0]?.name ?? "no way"})`;
  const recovered = await cluster.quorate("recover", "--yes", "--name", "trial");
  // Members that only had to be started keep their alarm, and `recover` names the command that ends it.
  const isStillFull =
    one.last === "NOSPACE" && recovered.code === 3 && said(recovered).includes("quorate recover-space");
  if (recovered.code !== 0 && !isStillFull) {
    const code = /\bE_[A-Z_]+/.exec(`${recovered.stderr}${recovered.stdout}`)?.[0] ?? `exit code ${recovered.code}`;
    if (best.length > 0) throw new Less(`${byHand}, quorate ${code}`);
    if (code !== "E_NO_SURVIVOR") throw new Error(`${byHand}, quorate ${code}`);
    return { outcome: "passed", acts: [byHand], labels: ["nothing to save"] };
  }
  if (one.last === "NOSPACE") await cluster.must("recover-space", "--yes", "--force");
  const saved = await agreedKeys(cluster);
  const summary = `${byHand}, quorate ${saved.length}`;
  if (best.length > 0 && !best.some(({ keys }) => keys.every((key) => saved.includes(key)))) throw new Less(summary);
  const invented = saved.filter((key) => !cluster.written.includes(key));
  if (invented.length > 0) throw new Error(`${summary}, but nobody wrote ${invented.join(", ")}`);
  await goOn(cluster, saved);
  return { outcome: "passed", acts: [summary], labels: ["rescued"] };
}

/** @returns the ways that got the most keys; none when no way got a key */
async function bestByHand(cluster: RescueCluster, one: RescueCase): Promise<Way[]> {
  const work = join(cluster.folder, "by-hand");
  const { binaries, written, forScript } = cluster;
  const args = [binaries, work, String(written.length), one.history.includes("auth") ? login : "", ...forScript];
  await promisify(execFile)(join(import.meta.dirname, "by-hand.sh"), args);
  const ways = readdirSync(work)
    .filter((file) => file.endsWith(".keys"))
    .map((file) => {
      const lines = readFileSync(join(work, file), "utf8").split("\n");
      return { name: file.replace(".keys", ""), keys: lines.filter((line) => written.includes(line)) };
    });
  const most = Math.max(1, ...ways.map(({ keys }) => keys.length));
  return ways.filter(({ keys }) => keys.length === most);
}

async function agreedKeys(cluster: RescueCluster): Promise<string[]> {
  const [first = [], ...others] = (await cluster.keysOfMembers()).map((keys) => keys.toSorted());
  if (others.some((keys) => keys.join() !== first.join())) throw new Error("the members have different keys");
  return first;
}

/** The rescued cluster takes a write, a backup and a restore. */
async function goOn(cluster: RescueCluster, saved: readonly string[]): Promise<void> {
  await cluster.etcdctl("put", "/kept/later", "written");
  await cluster.must("backup");
  await cluster.etcdctl("put", "/kept/after-the-backup", "lost");
  await cluster.must("restore", "--yes");
  const restored = await agreedKeys(cluster);
  const expected = [...saved, "/kept/later written"].toSorted();
  if (restored.join() !== expected.join())
    throw new Error(`the restore gave ${restored.length} keys, not the ${expected.length} of the backup`);
}
