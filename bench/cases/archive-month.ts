/** A month with a change in every interval of 5 s, in a simulated S3 store on loopback. */
import { createHash } from "node:crypto";
import { appendFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { joinPieces, pieceOf, type Piece } from "../../src/data/archive/pieces.ts";
import { chainFolder, stemOf } from "../../src/data/archive/segment-name.ts";
import { encodeContent } from "../../src/data/archive/transactions.ts";
import { writeSigned } from "../../src/data/backup/signed.ts";
import { Event, KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { loadSpec } from "../../src/cluster-file/load.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import type { Store } from "../../src/data/backup/store.ts";
import { openBackups } from "../../src/world/open-backups.ts";
import { execute } from "../../test/lab/execute.ts";
import { mockEnvironment, MockS3 } from "../../test/vault/mock-s3.ts";
import type { Case } from "../cases.ts";
import { cache, LocalCluster } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import type { Figure } from "../measure.ts";

const days = Number(process.env["QUORATE_BENCH_DAYS"] ?? 30);
const segments = Math.round(days * 17_280);
/** What a writer makes of small segments: 64 steps of 120. */
const piecesPerMerged = 7_680;
const mostMegabytes = 256;

/** The empty cluster has revision 1, so the first segment has revision 2. */
const stemAt = (first: number, last = first): string =>
  stemOf({ epoch: 1, first: BigInt(first + 2), last: BigInt(last + 2), id: first });

/** Two objects for each segment, as before merging. Retention reads only their names. */
function addSingles(s3: MockS3, backup: string): void {
  const stored = { body: Buffer.alloc(300) };
  for (let index = 0; index < segments; index += 1)
    for (const ending of [".events.gz", ".jsonl"])
      s3.put(`month/${chainFolder(backup)}${stemAt(index)}${ending}`, stored);
}

function pieceAt(index: number): Piece {
  const revision = BigInt(index + 2);
  const kv = KeyValue.create({
    key: Buffer.from("/bench/counter"),
    value: Buffer.from(`change ${index + 1}`),
    createRevision: 2n,
    modRevision: revision,
    version: BigInt(index + 1),
  });
  const transactions = [{ revision, seenAt: 5_000 * index, events: [Event.create({ kv })] }];
  const plain = encodeContent({ transactions, leases: new Map() });
  return pieceOf(`${stemAt(index)}.events.gz`, gzipSync(plain, { chunkSize: 256 }), plain.length);
}

/** Written at once, since a million objects would take the bench half an hour to store and merge. */
async function addMerged(store: Store, backup: string): Promise<void> {
  for (let first = 0; first < segments; first += piecesPerMerged) {
    const length = Math.min(piecesPerMerged, segments - first);
    const content = joinPieces(Array.from({ length }, (_, index) => pieceAt(first + index)));
    const name = `${chainFolder(backup)}${stemAt(first, first + length - 1)}.merged`;
    const sha256 = createHash("sha256").update(content).digest("hex");
    const part = { name, sha256, size: content.length, plainSize: content.length };
    for (const vault of store.vaults) {
      await vault.create(name, [content]);
      await writeSigned(store, vault, `${name}.jsonl`, { seenAt: new Date().toISOString(), fingerprint: "", part });
    }
  }
}

const printsPeak = "data:text/javascript,process.on('exit',()=>console.error('peak',process.resourceUsage().maxRSS))";

/** Runs quorate, and returns its output, its peak of resident memory in MB, and the number of its requests. */
async function measured(cluster: LocalCluster, s3: MockS3, ...args: readonly string[]) {
  s3.requests = {};
  const { code, stdout, stderr } = await execute([process.execPath, "--import", printsPeak, main, ...args], {
    cwd: cluster.folder,
    env: { QUORATE_CACHE: cache },
    timeout: 1_800_000,
  });
  if (code !== 0) throw new Error(`quorate ${args.join(" ")} ended with ${code}\n${stdout}${stderr}`);
  return { stdout, megabytes: Math.round(Number(/^peak (\d+)$/m.exec(stderr)?.[1]) * 0.001_024), requests: s3.total };
}

async function measureMonth(cluster: LocalCluster, s3: MockS3): Promise<Figure[]> {
  appendFileSync(cluster.file, `allow-single: true\nbackup: { to: ["${s3.url("month")}"], verify: false }\n`);
  await cluster.quorate("up", "--yes");
  for (let backups = 0; backups < 2; backups += 1) await cluster.quorate("backup");
  cluster.write({});
  const keep = `backup: { to: ["${s3.url("month")}"], verify: false, keep: { last: 1 } }`;
  appendFileSync(cluster.file, `allow-single: true\n${keep}\n`);
  const store = await openBackups({}, await loadSpec(cluster.file)).backups();
  const [newer = "", older = ""] = (await readCatalogue(store)).backups.map(({ name }) => name);
  await addMerged(store, newer).finally(() => store.close());
  const replay = await measured(
    cluster,
    s3,
    "keys",
    "get",
    "--from",
    "latest",
    "/bench/counter",
    "--revision",
    "latest",
  );
  if (!replay.stdout.includes(`change ${segments}`)) throw new Error(`the replay ended at ${replay.stdout}`);
  const kept = [...s3.objects].filter(([key]) => key.includes(newer));
  const megabytes = kept.reduce((sum, [, { body }]) => sum + body.length, 0) / 1e6;
  addSingles(s3, older);
  const prune = await measured(cluster, s3, "backup", "prune");
  if (s3.objects.size !== kept.length) throw new Error(`${s3.objects.size} objects are left, not ${kept.length}`);
  const figure = (name: string, value: number, limit: number, what: string): Figure => ({
    name: `month-${name}`,
    kind: "count",
    ours: [value],
    anchor: [],
    limit: Math.round(limit),
    what,
  });
  const merged = `${segments} segments that were merged to ${megabytes.toFixed(0)} MB`;
  const singles = `${2 * segments} objects that were never merged`;
  return [
    figure("replay-memory", replay.megabytes, mostMegabytes, `MB to replay ${merged}`),
    figure("replay-requests", replay.requests, 20 + 2 * megabytes, "requests for that"),
    figure("prune-memory", prune.megabytes, mostMegabytes, `MB to prune ${singles}`),
    figure("prune-requests", prune.requests, 40 + (2 * segments) / 200, "requests for that"),
  ];
}

export const archiveMonth: Case = {
  name: "archive-month",
  title: `an archive of ${days} days is replayed and pruned`,
  needsLab: false,
  runs: 1,
  async measure() {
    const before = { ...process.env };
    for (const [name, value] of Object.entries(mockEnvironment))
      if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    const s3 = await MockS3.start();
    const cluster = await LocalCluster.of(1);
    try {
      return await measureMonth(cluster, s3);
    } finally {
      await cluster.remove().finally(() => s3.stop());
      for (const name of Object.keys(mockEnvironment)) delete process.env[name];
      Object.assign(process.env, before);
    }
  },
};
