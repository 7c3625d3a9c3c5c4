/** What is timed on each shape, in an order in which each task finds what it needs. */
import type { Cluster } from "../../src/index.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";

export interface Task {
  /** The arguments of quorate, separated by spaces. */
  readonly words: string;
  /** The same work through the library. */
  readonly call?: (cluster: Cluster) => Promise<unknown>;
  /** The same work as an action of the page. */
  readonly action?: string;
  /**
   * The same work as a line of bash, in which `one` is etcdctl on the first member and `all` on every member. Without
   * it, the baseline is the processor time of the busiest member.
   */
  readonly byHand?: string;
  /** A line of bash that prepares each run. It may call `quorate`. */
  readonly before?: string;
  /** The data makes no difference to it. */
  readonly ignoresData?: true;
  /** The highest exit code that reports a finding, and no failure. */
  readonly mostCode?: number;
}

async function drain(items: AsyncIterable<unknown>): Promise<void> {
  for await (const item of items) void item;
}

const deleteApp = "one del --prefix /app/";
const app = { prefix: "/app/" };

const looking: readonly Task[] = [
  { words: "health", call: (cluster) => cluster.health(), byHand: "all endpoint health" },
  { words: "status", call: (cluster) => cluster.status(), byHand: "all endpoint status" },
  { words: "doctor", call: (cluster) => cluster.doctor(), mostCode: 3 },
  { words: "advise", call: (cluster) => cluster.advise(), mostCode: 3 },
  { words: "plan", call: (cluster) => cluster.plan() },
  { words: "up --yes", call: (cluster) => cluster.up(), ignoresData: true },
  { words: "hash-check", call: (cluster) => cluster.hashCheck(), byHand: "all endpoint hashkv" },
  { words: "upgrade --check", call: (cluster) => cluster.checkUpgrade(), mostCode: 3 },
  { words: "logs m1", call: (cluster) => cluster.logs({ member: "m1" }), ignoresData: true },
  { words: "log", call: (cluster) => cluster.journals(), ignoresData: true },
  { words: "unlock", call: (cluster) => cluster.lockHolders(), ignoresData: true },
];

const backingUp: readonly Task[] = [
  {
    words: "backup",
    call: (cluster) => cluster.backup(),
    action: "backup",
    byHand: "one snapshot save hand.db && all endpoint hashkv && gzip -1kf hand.db && sha256sum hand.db.gz",
  },
  { words: "backup verify", call: (cluster) => cluster.verify() },
  { words: "backups", call: (cluster) => cluster.backups(), ignoresData: true },
  { words: "backup pin latest", call: (cluster) => cluster.pin({ backup: "latest" }), ignoresData: true },
  { words: "backup unpin latest", ignoresData: true },
  { words: "backup schedule --dry-run", before: "sed -i 's/^backup: {/& every: 1h,/' cluster.yaml", ignoresData: true },
  { words: "backup prune", call: (cluster) => cluster.prune(), ignoresData: true },
  { words: "backup copy --to copies", before: "rm -rf copies", byHand: "cp -r saved copies && sync" },
  { words: "archive follow --once", before: "one put /app/0 again" },
  { words: "archive status", call: (cluster) => cluster.archiveStatus(), ignoresData: true },
  { words: "archive verify", call: (cluster) => cluster.verifyArchive() },
  { words: "archive merge", call: (cluster) => cluster.mergeArchive(), ignoresData: true },
  {
    words: "restore --rehearse",
    call: (cluster) => cluster.rehearse({ repair: "restore" }),
    action: "rehearse",
    mostCode: 3,
  },
  {
    words: "restore --to-dir restored",
    before: "rm -rf restored",
    byHand: "gunzip -kf hand.db.gz && etcdutl snapshot restore hand.db --data-dir restored",
  },
];

const onKeys: readonly Task[] = [
  {
    words: "keys ls",
    call: (cluster) => cluster.readKeys({ living: true }, (keys) => drain(keys.list(""))),
    byHand: "one get --prefix ''",
  },
  {
    words: "keys get /app/1",
    call: (cluster) => cluster.readKeys({ living: true }, (keys) => keys.get("/app/1")),
    byHand: "one get /app/1",
  },
  { words: "keys get /app/1 --from latest", byHand: "gunzip -kf hand.db.gz && etcdutl snapshot status hand.db" },
  { words: "keys history /app/1", call: (cluster) => cluster.readHistory({ key: "/app/1", living: true }, drain) },
  { words: "keys diff latest live", byHand: "gunzip -kf hand.db.gz && one get --prefix ''", mostCode: 3 },
  { words: "du", call: (cluster) => cluster.du(), byHand: "one get --prefix ''" },
  { words: "export keys", byHand: "one get --prefix '' -w json" },
  { words: "export keys --prefix /app/ --out app.jsonl", byHand: "one get --prefix /app/ -w json" },
  {
    words: "keys undelete --prefix /app/ --yes",
    call: (cluster) => cluster.restoreKeys({ ...app, beforeDeletion: true }),
    before: deleteApp,
  },
  { words: "keys restore --prefix /app/ --yes", call: (cluster) => cluster.restoreKeys(app), before: deleteApp },
  { words: "import keys app.jsonl --yes", before: deleteApp },
];

const onFiles: readonly Task[] = [
  "init --hosts local --file other.yaml",
  "certs",
  "certs issue person --out issued",
  "certs export --out exported",
  "certs csr --out requests",
  "export etcdctl",
  "export env",
  "export prometheus --out prometheus --accept-full-access",
  "export grafana --out grafana",
  "export kubeadm --out kubeadm",
  "export kube-apiserver",
  "export flannel --accept-full-access",
  "export patroni --scope orders --accept-full-access",
  "archive schedule --dry-run",
  "state export records --passphrase-file passphrase",
  "drills",
  "explain E_USAGE",
  "completion bash",
].map((words) => ({ words, ignoresData: true }));

const changeSetting = "sed -i 's/settings: {/& snapshot-count: 9000/' cluster.yaml && quorate up --yes";
const nextVersion = "3.6.16";

const changing: readonly Task[] = [
  {
    words: "compact --keep 1 --force --yes",
    call: (cluster) => cluster.compact({ keep: 1n, force: true }),
    before: "one put /app/0 a && one put /app/0 b",
  },
  { words: "defrag --force --yes", call: (cluster) => cluster.defrag({ force: true }), byHand: "all defrag" },
  { words: "recover-space --yes", call: (cluster) => cluster.recoverSpace(), ignoresData: true },
  {
    words: "certs renew --force --yes",
    call: (cluster) => cluster.renewCertificates({ force: true }),
    ignoresData: true,
  },
  { words: "certs revoke person --yes", ignoresData: true },
  { words: "undo --yes", call: (cluster) => cluster.undo(), before: changeSetting, ignoresData: true },
  { words: "drill kill-follower --yes --name bench", ignoresData: true, mostCode: 3 },
  { words: "restart m2 --yes", call: (cluster) => cluster.restart({ members: ["m2"] }) },
  { words: "rebuild m2 --force --yes", call: (cluster) => cluster.rebuild({ member: "m2", force: true }) },
  { words: "recover --yes", call: (cluster) => cluster.recover(), ignoresData: true },
  { words: "restore latest --yes --name bench", call: (cluster) => cluster.restore({ backup: "latest" }), mostCode: 3 },
  {
    words: `upgrade --to ${nextVersion} --yes`,
    before: `sed -i 's#from: .* }#from: ${etcdFolder(nextVersion)} }#; s/^etcd: {/& accept: [gate-3.6],/' cluster.yaml`,
  },
  { words: "certs rotate-ca --drop-old-ca --yes", ignoresData: true },
  { words: "stop --yes", ignoresData: true },
  { words: "destroy --yes --name bench", ignoresData: true },
  {
    words: "state import records --passphrase-file passphrase --file colleague/cluster.yaml",
    before: "mkdir colleague && cp cluster.yaml colleague",
    ignoresData: true,
  },
];

export const tasks: readonly Task[] = [...looking, ...backingUp, ...onKeys, ...onFiles, ...changing];
