/** Backups to a folder from three local members, against `etcdctl snapshot save`. */
import { appendFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { openClient } from "../../test/etcd-client/client.ts";
import { execute } from "../../test/lab/execute.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import { asSoonAsAllowed } from "../as-soon-as-allowed.ts";
import type { Case } from "../cases.ts";
import { fillLikeKubernetes, keyCounts } from "../kubernetes-keys.ts";
import { LocalCluster, version } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { takeTurns, type Figure } from "../measure.ts";

interface Variant {
  readonly name: string;
  readonly how: string;
  /** The section `backup` of the cluster file. */
  readonly settings: object;
  readonly limit: number;
}

interface Baseline {
  readonly what: string;
  /** They run one after the other. */
  readonly commands: (etcdctl: readonly string[], urls: readonly string[]) => string[][];
}

interface Run {
  readonly tookMs: number;
  readonly peakMegabytes: number;
}

const fewest = keyCounts[0] ?? 0;
const most = keyCounts.at(-1) ?? 0;
const leases = Math.ceil(most / 25);
const plain: Variant = { name: "backup", how: "plain", settings: { compress: "none" }, limit: 1 };
const compressed: Variant = { name: "backup-gzip", how: "compressed, as by default", settings: {}, limit: 1.5 };

const saving: Baseline = {
  what: "`etcdctl snapshot save`",
  // etcdctl saves from exactly one endpoint.
  commands: (etcdctl, [first]) => [[...etcdctl, `--endpoints=${first}`, "snapshot", "save", "saved"]],
};

const sameWork: Baseline = {
  what: "`snapshot save`, `endpoint hashkv` of three members, `gzip -1` and `sha256sum`",
  commands: (etcdctl, urls) => [
    ...saving.commands(etcdctl, urls),
    [...etcdctl, `--endpoints=${urls.join(",")}`, "--command-timeout=10m", "endpoint", "hashkv"],
    ["gzip", "-1", "saved"],
    ["sha256sum", "saved.gz"],
  ],
};

/** Makes quorate print its own status at its end, which has its peak memory. */
const reporter = `data:text/javascript,import fs from "node:fs";
  process.on("exit", () => fs.writeSync(2, fs.readFileSync("/proc/self/status")))`;

export const backup: Case = {
  name: "backup",
  title: `a backup of ${most} keys to a folder`,
  needsLab: false,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    const encrypt = { recipients: [await identityToRecipient(await generateX25519Identity())] };
    const sealed = { name: "backup-sealed", how: "compressed and encrypted", settings: { encrypt }, limit: 1.5 };
    const cluster = await LocalCluster.of(3);
    try {
      configure(cluster, plain);
      await cluster.quorate("up", "--yes");
      const url = cluster.clientUrls[0] ?? "";
      const identity = await cluster.identity();
      await fillLikeKubernetes(url, identity, fewest);
      const smallPlain = await backUp(cluster, plain);
      const smallSealed = await backUp(cluster, sealed);
      await fillLikeKubernetes(url, identity, most, fewest);
      const figures = [
        await compare(cluster, plain, runs),
        await compare(cluster, compressed, runs),
        await compare(cluster, { ...compressed, name: "backup-by-hand", limit: 0.5 }, runs, sameWork),
        await compare(cluster, sealed, runs),
        memoryFigure(plain, smallPlain, await backUp(cluster, plain)),
        memoryFigure(sealed, smallSealed, await backUp(cluster, sealed)),
      ];
      await grantLeases(cluster);
      return [
        ...figures,
        await compare(cluster, { ...plain, name: "backup-leases", how: `${leases} leases`, limit: 1.5 }, runs),
      ];
    } finally {
      await cluster.discard();
    }
  },
};

function configure(cluster: LocalCluster, { settings }: Variant): void {
  cluster.write({ "quota-backend-bytes": "8GiB", "snapshot-count": 100 });
  appendFileSync(cluster.file, `backup: ${JSON.stringify({ to: ["saved"], ...settings })}\n`);
}

function removeSaved({ folder }: LocalCluster): void {
  for (const name of ["saved", "saved.gz"]) rmSync(join(folder, name), { recursive: true, force: true });
}

async function backUp(cluster: LocalCluster, variant: Variant): Promise<Run> {
  configure(cluster, variant);
  const argv = [process.execPath, "--import", reporter, main, "backup", "--no-verify"];
  const { code, stderr, took } = await execute(argv, { cwd: cluster.folder, timeout: 600_000 });
  removeSaved(cluster);
  if (code !== 0) throw new Error(`quorate backup ended with ${code}\n${stderr}`);
  return { tookMs: took, peakMegabytes: Math.round((Number(/VmHWM:\s*(\d+)/.exec(stderr)?.[1]) * 1024) / 1e6) };
}

/** @returns the command, without endpoints */
async function etcdctlOf(cluster: LocalCluster): Promise<string[]> {
  const identity = await cluster.identity();
  const argv = [join(etcdFolder(version), "etcdctl")];
  for (const [flag, pem] of Object.entries({ cacert: identity.ca, cert: identity.cert, key: identity.key })) {
    writeFileSync(join(cluster.folder, flag), pem, { mode: 0o600 });
    argv.push(`--${flag}=${flag}`);
  }
  return argv;
}

/** @returns milliseconds */
async function byHand(cluster: LocalCluster, { commands }: Baseline): Promise<number> {
  let total = 0;
  for (const argv of commands(await etcdctlOf(cluster), cluster.clientUrls)) {
    const { code, stderr, took } = await execute(argv, { cwd: cluster.folder, timeout: 600_000 });
    if (code !== 0) throw new Error(`${argv.join(" ")} ended with ${code}\n${stderr}`);
    total += took;
  }
  removeSaved(cluster);
  return total;
}

async function compare(cluster: LocalCluster, variant: Variant, runs: number, baseline = saving): Promise<Figure> {
  const ours = async (): Promise<number> => (await backUp(cluster, variant)).tookMs;
  return {
    name: variant.name,
    kind: "ratio",
    limit: variant.limit,
    ...(await takeTurns(runs, ours, () => byHand(cluster, baseline))),
    what: `\`quorate backup --no-verify\`, ${variant.how} ÷ ${baseline.what}, ${most} keys, whole processes`,
  };
}

const memoryFigure = ({ name, how }: Variant, { peakMegabytes: from }: Run, { peakMegabytes: to }: Run): Figure => ({
  name: `${name}-memory`,
  kind: "count",
  limit: 64,
  ours: [to - from],
  anchor: [],
  what: `peak memory in MB, ${how}, with ${most} keys (${to}) − with ${fewest} keys (${from})`,
});

async function grantLeases(cluster: LocalCluster): Promise<void> {
  const identity = await cluster.identity();
  const client = openClient(cluster.clientUrls[0] ?? "", { tls: async () => identity, deadline: 60_000 });
  let left = leases;
  const grant = async (): Promise<void> => {
    while ((left -= 1) >= 0) await asSoonAsAllowed(() => client.lease.grant(86_400n));
  };
  await Promise.all(Array.from({ length: 100 }, grant)).finally(() => client.close());
}
