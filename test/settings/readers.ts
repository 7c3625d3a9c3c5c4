/** Puts one start into a unit, a container and a pod, and returns what quorate's readers make of each. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { FoundContainer, Host } from "../../src/adapters/host/host.ts";
import type { FoundTrust } from "../../src/cluster-file/workload.ts";
import { findMember } from "../../src/jobs/connect/discovery/find-member.ts";
import { readTrustOn } from "../../src/jobs/connect/discovery/read-trust.ts";
import { placementOf } from "../../src/jobs/connect/machines/on-machine.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { foreignWorld, processIn, unitFact } from "../adopt/foreign-world.ts";
import { container, pod } from "../containers/found.ts";
import type { Shape } from "./shapes.ts";

export interface Scene {
  readonly shape: Shape;
  readonly isRunning: boolean;
  readonly log: readonly string[];
  /** By path. */
  readonly certificates: Readonly<Record<string, string>>;
}

export interface Described {
  readonly name: string;
  /** undefined: no repair may work on it. */
  readonly data: string | undefined;
  readonly wal: string | undefined;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly trust: { ca?: string; cert?: string; key?: string; isUnverified?: boolean };
}

/** @returns the files of a CA, of a certificate with both usages and of one for servers only, by name */
export function issueCertificates(folder: string): Record<string, string> {
  const request = (name: string, more: string): void => {
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}.key -out ${name}.crt`;
    execFileSync("openssl", `req -x509 ${key} -subj /CN=${name}${more}`.split(" "), { cwd: folder, stdio: "pipe" });
  };
  request("ca", "");
  const leaf = " -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1";
  request("both", `${leaf} -addext extendedKeyUsage=serverAuth,clientAuth`);
  request("server", `${leaf} -addext extendedKeyUsage=serverAuth`);
  const names = ["ca.crt", "both.crt", "both.key", "server.crt", "server.key"];
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")]));
}

function readableFiles({ shape, certificates }: Scene): Record<string, string> {
  const { [shape.scriptPath]: _script, ...others } = shape.files;
  return { ...certificates, ...(shape.traits.script === "read" ? shape.files : others) };
}

const trustOf = ({ ca, cert, key, insecureSkipTlsVerify }: FoundTrust = {}): Described["trust"] => ({
  ca,
  cert,
  key: key?.reveal(),
  isUnverified: insecureSkipTlsVerify,
});

/** The unit's own file is outdated, and a drop-in replaces its command and overrides its variables. */
function unitFiles({ given, workingDirectory }: Shape): Record<string, string> {
  const variables = Object.entries(given.environment);
  const outdated = variables.map(([name]) => `Environment=${name}=outdated`);
  const dropIn = [
    "[Service]",
    "EnvironmentFile=/etc/etcd/variables",
    `WorkingDirectory=${workingDirectory}`,
    "ExecStart=",
    `ExecStart=${given.arguments.join(" ")}`,
  ];
  return {
    "/lib/etcd.service": ["[Service]", ...outdated, "ExecStart=/usr/bin/etcd --data-dir=/outdated"].join("\n"),
    "/etc/override.conf": dropIn.join("\n"),
    "/etc/etcd/variables": variables.map((pair) => pair.join("=")).join("\n"),
  };
}

export function hostWithUnit(scene: Scene): Host {
  const { shape, isRunning, log } = scene;
  const { arguments: words, environment, directory } = shape.final;
  const files = { ...readableFiles(scene), ...unitFiles(shape) };
  const units = { etcd: unitFact("/lib/etcd.service", { dropIns: ["/etc/override.conf"] }) };
  const processes = isRunning ? [processIn("etcd", words, { environment, folder: directory })] : [];
  const fake = foreignWorld([{ name: "a", address: "a", files, units, processes }]).world.host("a");
  return {
    ...fake,
    observe: async (question) => ({ ...(await fake.observe(question)), addresses: [] }),
    async act([action]) {
      if (action?.do === "find-etcd") action.answer({ units: ["etcd"], containers: [] });
      if (action?.do === "read-file") action.answer(files[action.path] ?? "");
      if (action?.do !== "read-logs") return;
      const lines = log.map((line) => `2026-01-01T00:00:00.000000+0000 a etcd[811]: ${line}`);
      const rest = { isCut: false, supervisor: [], kernel: undefined, lastPid: 811, memoryLimitBytes: undefined };
      action.answer({ lines, start: [], ...rest });
    },
  };
}

export const targetA = { host: "a", user: undefined, port: undefined };

async function inUnit(scene: Scene): Promise<Described> {
  const host = hostWithUnit(scene);
  const found = await findMember(host, targetA, undefined);
  const placement = placementOf(found, { kind: "local" });
  if (placement.kind === "obstacle") throw new Error(`no place: ${JSON.stringify(placement.obstacle)}`);
  const { name, data, walDir, clientUrl, peerUrl } = placement.member;
  const { clientTrust } = await readTrustOn(host, found.member);
  return { name, data, wal: walDir, clientUrl, peerUrl, trust: trustOf(clientTrust) };
}

export function containerOf(scene: Scene, kind: typeof container = container): FoundContainer {
  const { shape, isRunning, log } = scene;
  return kind("etcd-0", {
    image: shape.traits.script === "bitnami" ? "bitnami/etcd:3.5" : "etcd:3.5",
    command: shape.given.arguments,
    environment: shape.given.environment,
    workingDirectory: shape.workingDirectory,
    volumes: [shape.volume],
    otherMounts: [{ inside: "/", isLostAt: kind === pod ? "stop" : "removal" }],
    files: readableFiles(scene),
    log: [...log],
    isRunning,
  });
}

async function inContainer(found: FoundContainer): Promise<Described> {
  const { workload, canRepair } = await connectionOf(
    { name: "a", starts: [await readStart(found)] },
    {},
    { HOME: "/h" },
  );
  const { name, storage, client, peer } = workload.members[0]!;
  const { data, walDir } = (canRepair === true && storage) || {};
  const urls = { clientUrl: client.urls[0], peerUrl: peer.urls[0] };
  return { name, data, wal: walDir, ...urls, trust: trustOf(workload.clientTrust) };
}

export const readers = {
  unit: inUnit,
  container: (scene: Scene) => inContainer(containerOf(scene)),
  pod: (scene: Scene) => inContainer(containerOf(scene, pod)),
};

/** A container's data cannot be repaired unless all of it is on the volume. */
export function placesFor(platform: string, { volume }: Shape, data: string, wal: string) {
  const isReached = platform === "unit" || [data, wal].every((path) => path.startsWith(`${volume}/`));
  return isReached
    ? { data, wal: wal === `${data}/member/wal` ? undefined : wal }
    : { data: undefined, wal: undefined };
}
