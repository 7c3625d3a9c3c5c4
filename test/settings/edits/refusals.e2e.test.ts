/** What the trial of edits believes of etcd, against the real programs, each on the data of a member that has served. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { everyFlag } from "../../../src/cluster-file/flags/lines.ts";
import { isSwitch } from "../../../src/engine/observe/flags.ts";
import { hasMistakes } from "../../../src/engine/observe/settings/edits/try-edits.ts";
import { etcdFolder, minorVersions } from "../../support/etcd-binaries.ts";
import { freePorts } from "../../support/free-ports.ts";
import { configuration, trialOf, unit } from "./trials.ts";

const directory = mkdtempSync(join(tmpdir(), "quorate-refusals-"));
afterAll(() => rmSync(directory, { recursive: true }));

const [client, peer, spare] = await freePorts(3);
const local = (port: number | undefined): string => `http://127.0.0.1:${port}`;
const urls = {
  "listen-client-urls": local(client),
  "advertise-client-urls": local(client),
  "listen-peer-urls": local(peer),
};

/** @returns whether etcd gets as far as serving */
async function serves(version: string, words: readonly string[], env: Record<string, string> = {}): Promise<boolean> {
  const etcd = spawn(join(etcdFolder(version), "etcd"), words, { env, cwd: directory, timeout: 60_000 });
  let log = "";
  etcd.stdout.resume();
  etcd.stderr.on("data", (chunk: Buffer) => {
    log += chunk.toString();
    if (/serving (?:insecure )?client (?:requests|traffic)/.test(log)) etcd.kill("SIGKILL");
  });
  await once(etcd, "close");
  return etcd.signalCode === "SIGKILL";
}

const isAccepted = (version: string, texts: Record<string, string>): boolean =>
  !hasMistakes(trialOf(texts, { version, starts: [], listed: undefined, places: [], hasFile: { "/absent": false } }));

const ofFlags = [
  ...["--snapshot-count=0x10", "--snapshot-count=10k", "--quota-backend-bytes=8GB", "--pre-vote=T", "--pre-vote=yes"],
  ...[
    "--pre-vote true",
    "--experimental-enable-v2v3=",
    "--name",
    "-name a",
    "---name=a",
    "--enable-v2",
    "--max-learners=2",
    "--metrics=much",
  ],
  ...[
    "--log-level=INFO",
    "--logger=zap --log-level=loud",
    "--logger=zip",
    "--logger=capnslog",
    "--initial-cluster-state=old",
  ],
  ...["--auto-compaction-mode=daily", "--auto-compaction-retention=1d", "--auto-compaction-retention=1h30m"],
  ...["--grpc-keepalive-timeout=20", "--heartbeat-interval=201", "--heartbeat-interval=200", "--initial-cluster=a=b"],
  ...["--peer-cert-file=/absent --peer-key-file=/absent", "--cert-file=/absent --key-file=/absent"],
  ...[
    `${local(peer)}/`,
    `${local(peer)},`,
    "http://127.0.0.1",
    `http://etcd.invalid:${peer}`,
    `htp://127.0.0.1:${peer}`,
  ]
    .concat([`https://127.0.0.1:${peer}`, `http://192.0.2.1:${peer}`, `http://localhost:${peer}`, local(client)])
    .concat([`${local(peer)},${local(spare)}`, "http://127.0.0.1:238000"])
    .map((url) => `--listen-peer-urls=${url}`),
  ...["http://a:238000", "http://a:2380x", "a:2380"].map((url) => `--initial-advertise-peer-urls=${url}`),
  ...["ETCD_DATA_DIR=", "ETCD_NAME=a", "ETCD_NAME=a --name=a", "ETCD_NAEM=a", "ETCD_SNAPSHOT_COUNT=x"],
];

const ofFile = [
  ...["name: a\nname: b", "name: 5", 'snapshot-count: "5"', "pre-vote: yes", 'pre-vote: "true"', "nmae: a", "name:a"],
  ...["auto-compaction-retention: 1", "initial-cluster-state: old", "initial-advertise-peer-urls: [http://a:1]"],
];

describe.each(minorVersions)("etcd %s", (version) => {
  const usual = Object.entries({ ...urls, "data-dir": join(directory, version) });
  const flags = usual.map(([flag, value]) => `--${flag}=${value}`);
  const quick = ["--heartbeat-interval=20", "--election-timeout=100"];

  test("serves with the settings that all others add to", async () => {
    expect(await serves(version, [...flags, ...quick])).toBe(true);
  });

  test.each(ofFlags)("and the trial agree about %s", async (added) => {
    const [variables, words] = [/^ETCD_/, /^(?!ETCD_)/].map((kind) =>
      added.split(" ").filter((word) => kind.test(word)),
    );
    const all = [...flags, ...(added.includes("heartbeat") ? [] : quick), ...(words ?? [])];
    const text = `[Service]\nEnvironment=${variables?.join(" ")}\nExecStart=/usr/bin/etcd ${all.join(" ")}\n`;
    const env = Object.fromEntries(variables?.map((one) => one.split("=")) ?? []) as Record<string, string>;
    expect(isAccepted(version, { [unit]: text })).toBe(await serves(version, all, env));
  });

  test("takes a boolean for exactly the flags that quorate takes for switches", () => {
    const differing = everyFlag.filter((flag) => {
      // The word after it ends etcd before it starts anything.
      const { stderr, stdout } = spawnSync(join(etcdFolder(version), "etcd"), [`--${flag}=maybe`, "no-flag"], {
        env: {},
        cwd: directory,
        timeout: 20_000,
      });
      const said = `${String(stderr)}${String(stdout)}`;
      return !said.includes("not defined") && said.includes("invalid boolean value") !== isSwitch(flag);
    });
    expect(differing).toEqual([]);
  }, 300_000);

  test.each(ofFile)("and the trial agree about %j in a file", async (added) => {
    const text = `${usual.map((pair) => pair.join(": ")).join("\n")}\nheartbeat-interval: 20\nelection-timeout: 100\n${added}\n`;
    writeFileSync(join(directory, "etcd.yml"), text);
    const texts = {
      [unit]: `[Service]\nExecStart=/usr/bin/etcd --config-file ${configuration}\n`,
      [configuration]: text,
    };
    expect(isAccepted(version, texts)).toBe(await serves(version, ["--config-file", "etcd.yml"]));
  });
});
