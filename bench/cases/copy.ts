/** `quorate backup copy` between directories, and the listing of many backups. Neither looks into a snapshot. */
import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { openVault } from "../../src/adapters/vault/open-vault.js";
import type { Vault } from "../../src/adapters/vault/vault.js";
import { wholeOf } from "../../src/adapters/vault/whole.js";
import { loadSpec } from "../../src/cluster-file/load.js";
import type { Manifest, Part } from "../../src/data/backup/manifest.js";
import { folderOf, manifestOf, newName, proofOf } from "../../src/data/backup/names.js";
import { storeOf } from "../../src/data/backup/open-store.js";
import { writePart } from "../../src/data/backup/parts.js";
import { writeSigned } from "../../src/data/backup/signed.js";
import type { Store } from "../../src/data/backup/store.js";
import { execute } from "../../test/lab/execute.js";
import type { Case } from "../cases.js";
import { main } from "../local-cluster.js";
import { takeTurns, type Figure } from "../measure.js";
import { peakMegabytes, reportingMemory } from "../peak-memory.js";

const megabytes = 500;
const clusterFile = "{ name: bench, hosts: local, members: { a: {}, b: {}, c: {} }, backup: { compress: none } }";

export const copy: Case = {
  name: "copy",
  title: `a backup of ${megabytes} MB is copied, and 10,000 backups are listed`,
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const folder = mkdtempSync("/var/tmp/quorate-bench-");
    try {
      const file = join(folder, "cluster.yaml");
      writeFileSync(file, clusterFile);
      const store = await storeOf({}, await loadSpec(file));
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

/** Hourly backups, each with the result of a test restore. */
async function putBackups(opened: Store, path: string, count: number, snapshot: Buffer): Promise<void> {
  const key = await opened.keys.signer();
  const store = { ...opened, keys: { ...opened.keys, signer: async () => key } };
  const vault: Vault = {
    ...(await openVault({ kind: "folder", url: path, path }, 60_000)),
    // Syncing 40,000 files would take minutes.
    async create(name, content) {
      mkdirSync(dirname(join(path, name)), { recursive: true });
      writeFileSync(join(path, name), await wholeOf(content, Infinity));
      return "created";
    },
  };
  for (let number = 1; number <= count; number += 1) {
    const at = Date.now() - (count - number) * 3_600_000;
    const name = newName(number, at);
    const revision = `${number}`;
    const put = async (file: string, content: Buffer): Promise<Part> =>
      (await writePart(store, [vault], folderOf(name) + file, [content])).part;
    const manifest: Manifest = {
      cluster: "bench",
      clusterId: "c1",
      takenAt: new Date(at).toISOString(),
      member: "a",
      version: "3.5.30",
      tool: "0.1.0",
      revision,
      compactRevision: "0",
      raftTerm: "2",
      raftIndex: `${number + 9}`,
      source: { revision, hashKv: number, keys: 3 },
      parts: { snapshot: await put("snapshot.db", snapshot), context: await put("context.json", Buffer.from("{}")) },
    };
    await writeSigned(store, vault, manifestOf(name), manifest);
    await writeSigned(store, vault, proofOf(name, 1), { at: manifest.takenAt, rtoMs: 900, fetchMs: 100 });
  }
}
