/** One member with 5 GB in values of 1 MB that do not compress. QUORATE_BENCH_LARGE_MB sets another size. */
import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { openClient } from "../../test/etcd-client/client.ts";
import { execute, type Timed } from "../../test/lab/execute.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { realEtcd } from "../../test/support/real-etcd.ts";
import { asSoonAsAllowed } from "../as-soon-as-allowed.ts";
import type { Case } from "../cases.ts";
import { version } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { peakMegabytes, reportingMemory } from "../peak-memory.ts";

const megabytes = Number(process.env["QUORATE_BENCH_LARGE_MB"] ?? 5_000);
const memoryLimit = 256;

export const large: Case = {
  name: "large",
  title: `a database of ${megabytes} MB is saved, measured and restored`,
  needsLab: false,
  followsRelease: true,
  runs: 3,
  async measure(runs) {
    const etcd = await realEtcd({ version, tls: false, args: [`--quota-backend-bytes=${8 * 2 ** 30}`] });
    try {
      const url = etcd.members[0]?.clientUrl ?? "";
      await fill(url);
      const backups = await backUp(etcd.folder, url, runs);
      await etcd.members[0]?.kill();
      return [...backups, ...(await readSnapshot(etcd.folder))];
    } finally {
      await etcd.remove();
    }
  },
};

async function fill(url: string): Promise<void> {
  const client = openClient(url, { tls: async () => undefined, deadline: 60_000 });
  let left = megabytes;
  const write = async (): Promise<void> => {
    while ((left -= 1) >= 0) {
      const key = `large/${left}`;
      await asSoonAsAllowed(() => client.kv.put(key, randomBytes(1e6)));
    }
  };
  await Promise.all(Array.from({ length: 4 }, write)).finally(() => client.close());
}

async function succeed(folder: string, argv: readonly string[]): Promise<Timed> {
  const ended = await execute(argv, { cwd: folder, env: { XDG_STATE_HOME: folder }, timeout: 1_800_000 });
  if (ended.code !== 0) throw new Error(`${argv.join(" ")} ended with ${ended.code}\n${ended.stderr}`);
  return ended;
}

const quorate = (folder: string, ...words: readonly string[]): Promise<Timed> =>
  succeed(folder, [process.execPath, ...reportingMemory, main, ...words]);

const memoryOf = (name: string, command: string, peaks: readonly number[]): Figure => ({
  name: `large-${name}-memory`,
  kind: "count",
  limit: memoryLimit,
  ours: [...peaks],
  anchor: [],
  what: `peak memory of \`quorate ${command}\` in MB`,
});

/** Leaves etcdctl's last snapshot in the folder. */
async function backUp(folder: string, url: string, runs: number): Promise<Figure[]> {
  const peaks: number[] = [];
  let vaults = 0;
  const ours = async (): Promise<number> => {
    const vault = join(folder, `vault-${(vaults += 1)}`);
    const { took, stderr } = await quorate(folder, "backup", "--no-verify", "--endpoints", url, "--vault", vault);
    rmSync(vault, { recursive: true });
    peaks.push(peakMegabytes(stderr));
    return took;
  };
  const anchor = async (): Promise<number> => {
    rmSync(join(folder, "saved.db"), { force: true });
    const etcdctl = join(etcdFolder(version), "etcdctl");
    return (await succeed(folder, [etcdctl, `--endpoints=${url}`, "snapshot", "save", "saved.db"])).took;
  };
  const what = `\`quorate backup --no-verify\` ÷ \`etcdctl snapshot save\`, ${megabytes} MB, whole processes`;
  const compared = await takeTurns(runs, ours, anchor);
  return [{ name: "large-backup", kind: "ratio", limit: 1.3, ...compared, what }, memoryOf("backup", "backup", peaks)];
}

async function readSnapshot(folder: string): Promise<Figure[]> {
  const measured = await quorate(folder, "du", "--snapshot", "saved.db");
  if (!measured.stdout.includes(` ${megabytes} `)) throw new Error(`du printed something else:\n${measured.stdout}`);
  const target = ["--to-dir", "restored", "--initial-cluster", "a=http://127.0.0.1:2380"];
  const restored = await quorate(folder, "restore", "--snapshot", "saved.db", ...target);
  return [
    memoryOf("du", "du", [peakMegabytes(measured.stderr)]),
    memoryOf("restore", "restore --to-dir", [peakMegabytes(restored.stderr)]),
  ];
}
