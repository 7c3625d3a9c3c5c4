/** One case: breaks a cluster, tries the ways by hand on copies, and then lets quorate rescue the cluster itself. */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { said } from "../cli/quorate.ts";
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

export interface Result {
  /** less: quorate got less than by hand. failed: something else went wrong, before the damage or after the rescue. */
  readonly outcome: "rescued" | "nothing to save" | "less" | "failed";
  readonly summary: string;
  /** Everything that quorate printed. */
  readonly transcript: string;
}

/** Thrown when quorate got less than by hand. */
class Less extends Error {}

/** @param keepsFailed leaves the folder of a case that did not pass, and names it in the summary */
export async function runCase(one: RescueCase, keepsFailed = false): Promise<Result> {
  const cluster = new RescueCluster(one);
  const result = await compare(cluster, one).catch((error: Error) => ({
    outcome: error instanceof Less ? ("less" as const) : ("failed" as const),
    summary: error.message,
  }));
  await cluster.close();
  const transcript = cluster.transcript.join("\n");
  if (keepsFailed && (result.outcome === "less" || result.outcome === "failed")) {
    writeFileSync(join(cluster.folder, "transcript.txt"), transcript);
    return { ...result, summary: `${result.summary} (${cluster.folder})`, transcript };
  }
  rmSync(cluster.folder, { recursive: true, force: true });
  return { ...result, transcript };
}

async function compare(cluster: RescueCluster, one: RescueCase): Promise<Omit<Result, "transcript">> {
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
    return { outcome: "nothing to save", summary: byHand };
  }
  if (one.last === "NOSPACE") await cluster.must("recover-space", "--yes", "--force");
  const saved = await agreedKeys(cluster);
  const summary = `${byHand}, quorate ${saved.length}`;
  if (best.length > 0 && !best.some(({ keys }) => keys.every((key) => saved.includes(key)))) throw new Less(summary);
  const invented = saved.filter((key) => !cluster.written.includes(key));
  if (invented.length > 0) throw new Error(`${summary}, but nobody wrote ${invented.join(", ")}`);
  await goOn(cluster, saved);
  return { outcome: "rescued", summary };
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
