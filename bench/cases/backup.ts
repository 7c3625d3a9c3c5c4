/** Backups to a folder, against `etcdctl snapshot save`. QUORATE_BENCH_MB replaces the size of 500 MB. */
import { randomBytes } from "node:crypto";
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { op } from "../../src/etcd/keys/txn.js";
import { loadSpec, openClusterApi } from "../../src/index.js";
import { execute } from "../../test/lab/execute.js";
import type { Case } from "../cases.js";
import { LocalCluster, main } from "../local-cluster.js";
import { takeTurns, type Figure } from "../measure.js";

const megabytes = Number(process.env["QUORATE_BENCH_MB"] ?? 500);
/** Makes quorate print its own status at its end, which has its peak memory. */
const reporter = `data:text/javascript,import fs from "node:fs";
  process.on("exit", () => fs.writeSync(2, fs.readFileSync("/proc/self/status")))`;

/** A quarter of each value is random text, so that gzip has work to do. */
async function growTo(cluster: LocalCluster, size: number, valueBytes: number): Promise<void> {
  const api = await openClusterApi(await loadSpec(cluster.file));
  const member = api.cluster.member(cluster.clientUrls[0] ?? "");
  const put = () =>
    op.put(
      randomBytes(8).toString("hex"),
      randomBytes(valueBytes / 8)
        .toString("hex")
        .repeat(4),
    );
  const { kv } = await member.keys();
  while ((await member.status(60_000)).dbSize < size * 1e6)
    await kv.txn({ success: Array.from({ length: Math.min(128, 1e6 / valueBytes) }, put) }, { deadline: 60_000 });
  await api.close();
}

export const backup: Case = {
  name: "backup",
  title: `a backup of ${megabytes} MB to a folder`,
  needsLab: false,
  runs: 5,
  async measure(runs) {
    const cluster = await LocalCluster.of(1);
    const recipients = [await identityToRecipient(await generateX25519Identity())];
    const [plain, sealed] = [{ compress: "none" }, { encrypt: { recipients } }];
    const configure = (settings: object): void => {
      cluster.write({ "quota-backend-bytes": "8GiB", "snapshot-count": 100 });
      appendFileSync(cluster.file, `allow-single: true\nbackup: ${JSON.stringify({ to: ["saved"], ...settings })}\n`);
    };
    const clean = (): void => rmSync(join(cluster.folder, "saved"), { recursive: true, force: true });
    async function ours(settings: object): Promise<{ took: number; peak: number }> {
      configure(settings);
      const argv = [process.execPath, "--import", reporter, main, "backup", "--no-verify"];
      const { code, stderr, took } = await execute(argv, { cwd: cluster.folder, timeout: 600_000 }).finally(clean);
      if (code !== 0) throw new Error(`quorate backup ended with ${code}\n${stderr}`);
      return { took, peak: (Number(/VmHWM:\s*(\d+)/.exec(stderr)?.[1]) * 1024) / 1e6 };
    }
    const anchor = async (): Promise<number> =>
      (await cluster.etcdctl("snapshot", "save", "saved").finally(clean)).took;
    const ratio = async (name: string, limit: number, settings: object, how: string): Promise<Figure> => ({
      ...{ name, kind: "ratio", limit, ...(await takeTurns(runs, async () => (await ours(settings)).took, anchor)) },
      what: `\`quorate backup --no-verify\`, ${how} ÷ \`etcdctl snapshot save\`, ${megabytes} MB, whole processes`,
    });
    try {
      configure(plain);
      await cluster.quorate("up", "--yes");
      await growTo(cluster, megabytes / 10, 2_000);
      const small = [(await ours(plain)).peak, (await ours(sealed)).peak];
      await growTo(cluster, megabytes, 2_000);
      const figures = [
        await ratio("backup", 1.05, plain, "plain"),
        await ratio("backup-sealed", 1.5, sealed, "compressed and encrypted"),
      ];
      await growTo(cluster, megabytes * 4, 100_000);
      for (const [index, settings] of [plain, sealed].entries()) {
        const [from, to] = [Math.round(small[index] ?? 0), Math.round((await ours(settings)).peak)];
        figures.push({
          ...{ name: `${figures[index]?.name}-memory`, kind: "count", limit: 64, ours: [to - from], anchor: [] },
          what: `peak memory in MB with ${megabytes * 4} MB (${to}) − with ${megabytes / 10} MB (${from})`,
        });
      }
      return figures;
    } finally {
      await cluster.discard();
    }
  },
};
