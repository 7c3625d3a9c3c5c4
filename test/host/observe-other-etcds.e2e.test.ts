import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openLocalHost } from "../../src/adapters/host/local-host.ts";
import type { HostQuestion, Reachable } from "../../src/adapters/host/host.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";

const pair = [
  "# what a person wrote above it",
  "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----",
  "-----BEGIN EC PRIVATE KEY-----\nSECRET\n-----END EC PRIVATE KEY-----",
  "-----BEGIN CERTIFICATE-----\nMIIC\n-----END CERTIFICATE-----",
].join("\n");

describe("an etcd that quorate did not start", () => {
  let folder: string;
  let etcd: ChildProcess;
  let client: number;
  const observe = async (question: Partial<HostQuestion>): Promise<Reachable> => {
    const host = openLocalHost("a", {
      state: join(folder, "state"),
      readIdentity: () => undefined,
    });
    const nothing = { texts: [], stats: [], digests: [], releases: [], ports: [], wal: undefined };
    const service = { kind: "process", unit: "etcd", unitPath: join(folder, "run") } as const;
    const observed = await host.observe({
      ...{ service, user: "root", ...nothing, data: join(folder, "data"), state: join(folder, "state") },
      ...question,
    });
    await host.close();
    if (observed.reach === "unreachable") throw observed.error;
    return observed;
  };

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-stranger-"));
    const [first = 0, peer = 0] = await freePorts(2);
    client = first;
    etcd = spawn(
      join(etcdFolder("3.5.30"), "etcd"),
      [
        "--name",
        "a b",
        `--data-dir=${join(folder, "data")}`,
        `--listen-peer-urls=http://127.0.0.1:${peer}`,
        `--listen-client-urls=http://127.0.0.1:${client}`,
        `--advertise-client-urls=http://127.0.0.1:${client}`,
      ],
      {
        env: { PATH: process.env["PATH"], ETCD_LOG_LEVEL: "warn", ETCD_METRICS: "basic", OTHER_SECRET: "no" },
        stdio: "ignore",
      },
    );
    await until(
      async () =>
        fetch(`http://127.0.0.1:${client}/health`).then(
          ({ ok }) => ok,
          () => false,
        ),
      60_000,
    );
  });
  afterAll(async () => {
    const ended = once(etcd, "exit");
    etcd.kill("SIGTERM");
    await ended;
    await rm(folder, { recursive: true, force: true });
  });

  test("is observed with its arguments, executable, user and etcd's variables", async () => {
    const found = (await observe({ program: "etcd" })).processes?.find(({ pid }) => pid === etcd.pid);
    expect(found?.arguments.slice(1, 4)).toEqual(["--name", "a b", `--data-dir=${join(folder, "data")}`]);
    expect(found?.executable).toMatch(/etcd$/);
    expect(found?.environment).toEqual({ ETCD_LOG_LEVEL: "warn", ETCD_METRICS: "basic" });
    expect(found?.user).not.toBe("");
  });

  test("is observed only when the question names a program", async () => {
    expect((await observe({})).processes).toBeUndefined();
    expect((await observe({ program: "nosuchprogram" })).processes).toEqual([]);
  });

  test("has a file with certificates and keys, of which only the certificates are read", async () => {
    const file = join(folder, "pair.pem");
    await writeFile(file, pair);
    const { certificates } = await observe({ certificates: [file, join(folder, "none.pem")] });
    expect(Object.keys(certificates ?? {})).toEqual([file]);
    expect(certificates?.[file]?.match(/MII[BC]/g)).toEqual(["MIIB", "MIIC"]);
    expect(JSON.stringify(certificates)).not.toMatch(/SECRET|PRIVATE/);
  });
});
