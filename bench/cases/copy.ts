/** `quorate backup copy` between directories, and the listing of many backups. Neither looks into a snapshot. */
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Store } from "../../src/data/backup/store.ts";
import { execute } from "../../test/lab/execute.ts";
import type { Case } from "../cases.ts";
import { main } from "../measured-build.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { peakMegabytes, reportingMemory } from "../peak-memory.ts";
import { putBackups, storeIn } from "../put-backups.ts";

const megabytes = 500;

export const copy: Case = {
  name: "copy",
  title: `a backup of ${megabytes} MB is copied, and 10,000 backups are listed`,
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const folder = mkdtempSync("/var/tmp/quorate-bench-");
    try {
      const store = await storeIn(folder);
      return [...(await copying(store, folder, runs)), await listing(store, folder, runs)];
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};

async function run(cwd: string, ...argv: string[]): Promise<{ took: number; stderr: string }> {
  const ended = await execute(argv, { cwd, timeout: 600_000 });
  if (ended.code !== 0) throw new Error(`${argv.join(" ")} ended with ${ended.code}\n${ended.stderr}`);
  return ended;
}

async function copying(store: Store, folder: string, runs: number): Promise<Figure[]> {
  await putBackups(store, join(folder, "source"), 1, randomBytes(megabytes * 1e6));
  const peaks: number[] = [];
  async function ours(): Promise<number> {
    await run(folder, "sh", "-c", "rm -rf target; sync");
    const args = ["backup", "copy", "--vault", "source", "--to", "target"];
    const { took, stderr } = await run(folder, process.execPath, ...reportingMemory, main, ...args);
    peaks.push(peakMegabytes(stderr));
    return took;
  }
  async function byHand(): Promise<number> {
    await run(folder, "sh", "-c", "rm -rf target; sync");
    return (await run(folder, "sh", "-ec", "cp -r source target; sync; sha256sum target/backups/*/*")).took;
  }
  const what = `\`quorate backup copy\` of ${megabytes} MB ÷ \`cp\`, \`sync\` and \`sha256sum\`, whole processes`;
  return [
    { name: "copy", kind: "ratio", limit: 1.3, ...(await takeTurns(runs, ours, byHand)), what },
    { name: "copy-memory", kind: "count", limit: 200, ours: peaks, anchor: [], what: "its peak memory in MB" },
  ];
}

async function listing(store: Store, folder: string, runs: number): Promise<Figure> {
  for (const count of [1_000, 10_000]) await putBackups(store, join(folder, `${count}`), count, Buffer.from("small"));
  const list = (vault: string) => async (): Promise<number> =>
    (await run(folder, process.execPath, main, "backups", "--vault", vault)).took;
  const what = "`quorate backups` of 10,000 backups ÷ of 1,000, whole processes";
  return {
    name: "listing-growth",
    kind: "ratio",
    limit: 12,
    ...(await takeTurns(runs, list("10000"), list("1000"))),
    what,
  };
}
