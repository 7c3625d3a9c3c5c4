/** Archives a cluster under a steady load, compressed and encrypted, and replays the result. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import type { ArchiveEvent } from "../../src/data/archive/events.ts";
import { openClient } from "../../test/etcd-client/client.ts";
import { until } from "../../test/support/until.ts";
import type { Case } from "../cases.ts";
import { cache, LocalCluster } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { timed, type Figure } from "../measure.ts";

const rate = Number(process.env["QUORATE_BENCH_RATE"] ?? 2000);
const seconds = Number(process.env["QUORATE_BENCH_SECONDS"] ?? 40);

/** @returns when each revision was acknowledged */
async function load(cluster: LocalCluster): Promise<Map<number, number>> {
  const identity = await cluster.identity();
  const client = openClient(cluster.clientUrls[0] ?? "", { tls: async () => identity, deadline: 60_000 });
  const [acknowledged, begin] = [new Map<number, number>(), performance.now()];
  let sent = 0;
  const write = async (): Promise<void> => {
    while (sent < rate * seconds && performance.now() - begin < seconds * 1000) {
      const number = (sent += 1);
      // In bursts of 20 ms, which leaves more of a small machine to etcd.
      await setTimeout(Math.max(0, begin + Math.floor((number * 50) / rate) * 20 - performance.now()));
      const { header } = await client.kv.put(`/bench/${number % 10_000}`, randomBytes(256));
      acknowledged.set(Number(header?.revision), performance.now());
    }
  };
  await Promise.all(Array.from({ length: 400 }, write)).finally(() => client.close());
  return acknowledged;
}

/** Linux counts user and system time in hundredths of a second. */
function cpuMs(pid: number | undefined): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
  return 10 * (Number(fields[11]) + Number(fields[12]));
}

async function measureOnce(cluster: LocalCluster) {
  const identity = await generateX25519Identity();
  writeFileSync(join(cluster.folder, "age"), identity, { mode: 0o600 });
  appendFileSync(
    cluster.file,
    `allow-single: true\nbackup: { encrypt: { identity: age, recipients: [${await identityToRecipient(identity)}] } }\n`,
  );
  await cluster.quorate("up", "--yes");
  const writer = spawn(process.execPath, [main, "archive", "--json"], {
    cwd: cluster.folder,
    env: { ...process.env, QUORATE_CACHE: cache },
  });
  const [events, ended] = [[] as (ArchiveEvent & { time: number })[], once(writer, "close")];
  createInterface(writer.stdout).on("line", (line) =>
    events.push({ ...(JSON.parse(line) as ArchiveEvent), time: performance.now() }),
  );
  try {
    await until(() => events.some(({ type }) => type === "archive-following"));
    const [cpuBefore, begin] = [cpuMs(writer.pid), performance.now()];
    const acknowledged = await load(cluster);
    const [tookMs, newest] = [performance.now() - begin, `${acknowledged.size + 1}`];
    await until(() => events.some((one) => "last" in one && one.last === newest));
    const lags = events.map((one) => ("first" in one ? one.time - (acknowledged.get(Number(one.first)) ?? 0) : 0));
    return {
      shortfall: Math.max(0, Math.round(rate - (acknowledged.size * 1000) / tookMs)),
      lag: Math.max(...lags),
      cpu: Math.round((100 * (cpuMs(writer.pid) - cpuBefore)) / tookMs),
      replay: await timed(() => cluster.quorate("archive", "verify", "--revision", newest)),
    };
  } finally {
    writer.kill();
    await ended;
  }
}

export const archive: Case = {
  name: "archive",
  title: `the archive follows ${rate} writes of 256 bytes per second for ${seconds} s`,
  needsLab: false,
  runs: 3,
  async measure(runs) {
    const results: Awaited<ReturnType<typeof measureOnce>>[] = [];
    for (let run = 0; run < runs; run += 1) {
      // The writer watches one member, and three of them on two cores accept only 1,500 writes per second.
      const cluster = await LocalCluster.of(1);
      results.push(await measureOnce(cluster).finally(() => cluster.remove()));
    }
    const figure = (
      name: keyof (typeof results)[number],
      kind: Figure["kind"],
      limit: number,
      what: string,
    ): Figure => {
      return { name: `archive-${name}`, kind, limit, what, ours: results.map((one) => one[name]), anchor: [] };
    };
    return [
      figure("shortfall", "count", rate / 20, `writes per second by which the load stayed below ${rate}`),
      figure(
        "lag",
        "time",
        10_000,
        "longest time from an acknowledged write to its stored segment, at an interval of 5 s",
      ),
      figure("cpu", "count", 100, "per cent of one core that the writer used"),
      figure("replay", "time", seconds * 1000, "replay of all these writes, and its check in a throw-away etcd"),
    ];
  },
};
