/** Many small keys are written, exported and listed. One member without TLS is the case in which etcd works least. */
import { randomBytes } from "node:crypto";
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import type { Case } from "../cases.ts";
import { LocalCluster, version } from "../local-cluster.ts";
import type { Figure } from "../measure.ts";
import { untilIdle } from "../until-idle.ts";
import { cpuMsOf, quorateCommand, usageOf, type Usage } from "../usage.ts";

const keyCount = Number(process.env["QUORATE_BENCH_SMALL_KEYS"] ?? 200_000);
const valueBytes = 100;
const prefix = "/app/";

const writing = { import: "import keys", undelete: "keys undelete", restore: "keys restore" } as const;
const reading = { export: "export keys", ls: "keys ls" } as const;

const cpu = { field: "cpuMs", suffix: "cpu", title: "processor time" } as const;
const wall = { field: "wallMs", suffix: "wall", title: "wall time" } as const;

interface Comparison {
  readonly compared: typeof cpu | typeof wall;
  readonly against: string;
  readonly limit: number;
  readonly other: typeof cpu | typeof wall;
}

const ofWriting: Comparison = { compared: cpu, against: "etcd meanwhile", limit: 1.2, other: wall };
const ofReading: Comparison = { compared: wall, against: "`etcdctl get --prefix`", limit: 1.5, other: cpu };

interface Pair {
  readonly ours: Usage;
  /** etcd's processor time for a command that writes, and etcdctl's wall time for one that reads. */
  readonly anchorMs: number;
}

type Round = Readonly<Record<keyof typeof writing | keyof typeof reading, Pair>>;

export const keys: Case = {
  name: "keys",
  title: `import, export, list, undelete and restore ${keyCount} keys`,
  needsLab: false,
  followsRelease: true,
  runs: 5,
  async measure(runs) {
    const rounds: Round[] = [];
    for (let run = 0; run < runs; run += 1) rounds.push(await onNewMember());
    const pairsOf = (name: string): Pair[] => rounds.map((round) => round[name as keyof Round]);
    return [
      ...Object.entries(writing).flatMap(([name, command]) => figuresOf(ofWriting, name, command, pairsOf(name))),
      ...Object.entries(reading).flatMap(([name, command]) => figuresOf(ofReading, name, command, pairsOf(name))),
    ];
  },
};

async function onNewMember(): Promise<Round> {
  const cluster = await LocalCluster.of(1);
  const cwd = cluster.folder;
  const endpoints = `--endpoints=${cluster.clientUrls[0]?.replace("https:", "http:")}`;
  const etcdctl = (...args: string[]): Promise<Usage> =>
    usageOf([join(etcdFolder(version), "etcdctl"), endpoints, "--command-timeout=10m", ...args], { cwd });
  const quorate = (...args: string[]): Promise<Usage> =>
    usageOf(quorateCommand(...args, endpoints), { cwd, env: { XDG_STATE_HOME: cwd } });
  async function write(...args: string[]): Promise<Pair> {
    await etcdctl("del", "--prefix", prefix);
    await untilIdle();
    const before = cpuMsOf(cluster.pid("m1"));
    const ours = await quorate(...args, "--yes");
    return { ours, anchorMs: cpuMsOf(cluster.pid("m1")) - before };
  }
  async function read(...args: string[]): Promise<Pair> {
    await untilIdle();
    const { wallMs } = await etcdctl("get", "--prefix", prefix);
    await untilIdle();
    return { ours: await quorate(...args), anchorMs: wallMs };
  }
  try {
    appendFileSync(cluster.file, "allow-single: true\ntls: off\n");
    await cluster.quorate("up", "--yes");
    writeFileSync(join(cwd, "keys.jsonl"), exportText());
    const imported = await write("import", "keys", "keys.jsonl");
    await etcdctl("snapshot", "save", "saved.db");
    return {
      import: imported,
      export: await read("export", "keys", "--prefix", prefix),
      ls: await read("keys", "ls", prefix),
      undelete: await write("keys", "undelete", "--prefix", prefix),
      restore: await write("keys", "restore", "--prefix", prefix, "--snapshot", "saved.db"),
    };
  } finally {
    await cluster.discard();
  }
}

function exportText(): string {
  const entries = Array.from({ length: keyCount }, (_, number) => ({
    type: "key",
    key: `${prefix}items/${String(number).padStart(8, "0")}`,
    value: randomBytes(valueBytes / 2).toString("hex"),
  }));
  const first = { format: 1, type: "keys", revision: "1", prefixBase64: btoa(prefix) };
  return [first, ...entries, { type: "end", keys: keyCount }].map((entry) => `${JSON.stringify(entry)}\n`).join("");
}

/** The ratio of one kind of time, the other kind by itself, and the memory. */
const figuresOf = (
  { compared, limit, against, other }: Comparison,
  name: string,
  command: string,
  pairs: readonly Pair[],
): Figure[] => [
  {
    name: `keys-${name}`,
    kind: "ratio",
    limit,
    ours: pairs.map(({ ours }) => ours[compared.field]),
    anchor: pairs.map(({ anchorMs }) => anchorMs),
    what: `${compared.title} of \`quorate ${command}\` ÷ that of ${against}, ${keyCount} keys`,
  },
  {
    name: `keys-${name}-${other.suffix}`,
    kind: "time",
    limit: Infinity,
    ours: pairs.map(({ ours }) => ours[other.field]),
    anchor: [],
    what: `its ${other.title}`,
  },
  {
    name: `keys-${name}-memory`,
    kind: "count",
    limit: 256,
    ours: pairs.map(({ ours }) => ours.peakMegabytes),
    anchor: [],
    what: "its peak memory in MB",
  },
];
