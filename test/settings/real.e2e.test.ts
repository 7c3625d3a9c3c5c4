/** Real etcd starts from generated settings. Its open files, its sockets and etcdctl judge what quorate has read. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, readlinkSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { testFolder } from "../backup/stores.ts";
import { etcdFolder, minorVersions } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { seed } from "../support/matrix.ts";
import { until } from "../support/until.ts";
import { issueCertificates, placesFor, readers, type Described } from "./readers.ts";
import { drawShape, type Shape, type Traits } from "./shapes.ts";

function openFilesOf(pid: number): string[] {
  return readdirSync(`/proc/${pid}/fd`).flatMap((descriptor) => {
    try {
      return [readlinkSync(`/proc/${pid}/fd/${descriptor}`)];
    } catch {
      // It was closed meanwhile.
      return [];
    }
  });
}

function listeningPortsOf(pid: number): number[] {
  const open = openFilesOf(pid);
  const rows = readFileSync(`/proc/${pid}/net/tcp`, "utf8").trim().split("\n");
  return rows
    .map((row) => row.trim().split(/\s+/))
    .filter((fields) => fields[3] === "0A" && open.includes(`socket:[${fields[9]}]`))
    .map((fields) => Number.parseInt(fields[1]!.split(":")[1]!, 16));
}

async function start({ given, files, workingDirectory }: Shape) {
  mkdirSync(workingDirectory);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode: 0o755 });
  }
  const [program = "", ...args] = given.arguments;
  const child = spawn(program, args, { cwd: workingDirectory, env: { PATH: "/usr/bin:/bin", ...given.environment } });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += String(chunk)));
  const exited = once(child, "exit");
  onTestFinished(async () => void (child.kill("SIGKILL"), await exited));
  await until(() => child.exitCode !== null || output.includes("ready to serve client requests"));
  expect(child.exitCode, output).toBeNull();
  return { pid: child.pid!, log: output.split("\n") };
}

/** @returns what etcdctl has printed, if it has failed */
function whyRefused(version: string, folder: string, { clientUrl, trust }: Described): string | undefined {
  const files = Object.entries({ cacert: trust.ca, cert: trust.cert, key: trust.key }).flatMap(([flag, text]) => {
    if (text !== undefined) writeFileSync(join(folder, flag), text);
    return text === undefined ? [] : [`--${flag}=${join(folder, flag)}`];
  });
  const unverified = trust.isUnverified === true ? ["--insecure-skip-tls-verify", "--insecure-transport=false"] : [];
  const args = ["put", "k", "v", `--endpoints=${clientUrl}`, "--dial-timeout=30s", "--command-timeout=30s"];
  const ended = spawnSync(join(etcdFolder(version), "etcdctl"), [...args, ...files, ...unverified], {
    encoding: "utf8",
  });
  return ended.status === 0 ? undefined : ended.stderr;
}

/** 3.4 logs no command line, so nothing shows the flags that an unread script adds. It has no pair for its own dials. */
function samplesFor(version: string): Partial<Traits>[] {
  const overriding: Partial<Traits> = {
    script: "bitnami",
    scriptSets: "data",
    data: "outside",
    carrier: "mixed",
    tls: "none",
  };
  if (version.startsWith("3.4."))
    return [
      overriding,
      { script: "unread", tls: "files", scriptSets: "variables" },
      { script: "unread", tls: "none", carrier: "file", scriptSets: "variables" },
      { script: "read", tls: "auto-beside-files" },
      { script: "none", tls: "peer-pair" },
    ];
  return [overriding, { tls: "auto-beside-files" }, { tls: "client-pair", carrier: "mixed" }, {}, {}, {}];
}

describe.each(minorVersions)("etcd %s", (version) => {
  const first = 1_000 * seed + 10 * minorVersions.indexOf(version);
  const samples = samplesFor(version).map((fixed, index) => [first + index, fixed] as const);

  test.each(samples)("runs with what is read of shape %i, drawn with %j", async (number, fixed) => {
    const root = realpathSync(testFolder());
    const site = { root, program: join(etcdFolder(version), "etcd"), ports: await freePorts(2) };
    const shape = drawShape(number, site, fixed);
    mkdirSync(join(root, "tls"));
    const pems = Object.entries(issueCertificates(join(root, "tls")));
    const certificates = Object.fromEntries(pems.map(([name, pem]) => [join(root, "tls", name), pem]));
    const { pid, log } = await start(shape);
    const open = openFilesOf(pid);
    const data = open.find((path) => path.endsWith("/member/snap/db"))!.replace("/member/snap/db", "");
    const wal = dirname(open.find((path) => path.endsWith(".wal"))!);
    const ports = listeningPortsOf(pid).toSorted((a, b) => a - b);
    for (const [platform, read] of Object.entries(readers))
      for (const isRunning of [true, false]) {
        const where = `${JSON.stringify(shape.traits)} in a ${platform} that is ${isRunning ? "up" : "down"}`;
        const described = await read({ shape, isRunning, log, certificates });
        const urls = [described.clientUrl, described.peerUrl];
        expect(described, where).toMatchObject(placesFor(platform, shape, data, wal));
        expect(
          urls.map((url) => Number(new URL(url).port)).toSorted((a, b) => a - b),
          where,
        ).toEqual(ports);
        expect(whyRefused(version, root, described), where).toBeUndefined();
      }
  });
});
