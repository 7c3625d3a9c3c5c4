/** Runs `adopt` against fake hosts. Its folder has the CA, the CA's key and a client certificate. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readFileSync } from "node:fs";
import { adoptionOf } from "../../src/jobs/adopt/adoption.ts";
import type { Adoption } from "../../src/jobs/adopt/report-types.ts";
import { inspectCluster } from "../../src/jobs/adopt/inspect-cluster.ts";
import { readOwnTrust, type TrustFiles } from "../../src/jobs/adopt/own-trust.ts";
import { targetsOf } from "../../src/jobs/connect/discovery/target.ts";
import { opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { foreignWorld, type ForeignHost } from "./foreign-world.ts";
import { addresses, type Certificates } from "./layouts.ts";

export interface AdoptSetup {
  readonly folder: string;
  readonly certificates: Certificates;
  leaf(name: string, usages?: string, names?: string): { cert: string; key: string };
  adopt(
    hosts: readonly ForeignHost[],
    how?: AdoptOptions,
  ): Promise<Adoption & { readPaths: Set<string>; reported: string[] }>;
  remove(): void;
}

export interface AdoptOptions {
  readonly trust?: Partial<TrustFiles> | "none";
  readonly named?: readonly string[];
  readonly known?: readonly ForeignHost[];
  readonly scheme?: "http" | "https";
  readonly unit?: string;
  readonly settingsOf?: string;
  readonly name?: string;
  readonly gone?: readonly string[];
  readonly look?: boolean;
}

export const everyName = ["127.0.0.1", ...addresses].map((address) => `IP:${address}`).join(",");

export function setUpAdopt(): AdoptSetup {
  const folder = mkdtempSync(join(tmpdir(), "quorate-adopt-"));
  const ca = opensslCa(folder, "ca", ["-days", "3650"]);
  const leaf: AdoptSetup["leaf"] = (name, usages = "serverAuth,clientAuth", names = everyName) =>
    opensslLeaf(folder, "ca", name, { names, usages, days: "365" });
  const pair = leaf("etcd");
  const read = (path: string): string => readFileSync(path, "utf8");
  const certificates = { ca: read(ca.cert), cert: read(pair.cert), key: read(pair.key) };
  return {
    folder,
    certificates,
    leaf,
    async adopt(hosts, { trust = {}, named, known, scheme, unit, settingsOf, name = "etcd", gone, look } = {}) {
      const { world, readPaths } = foreignWorld(hosts, known, scheme);
      const reading = { file: "cluster.yaml", cwd: folder, env: {}, user: "root", group: "root" };
      const usual: TrustFiles = { cacert: "ca.pem", cert: "etcd.pem", key: "etcd-key.pem", caKey: undefined };
      const own =
        trust === "none" ? undefined : await readOwnTrust({ ...usual, ...trust }, folder, join(folder, "cluster.yaml"));
      const reported: string[] = [];
      const request = {
        ...{ name, unit, ssh: { user: "root" }, trust: own, reading },
        gone,
        targets: targetsOf(named ?? hosts.map(({ address }) => address)),
        open: async () => world,
        warn: (line: string) => void reported.push(line),
      };
      const members = await inspectCluster(request);
      return { ...adoptionOf(members, { ...request, settingsOf, look }, reading, Date.now()), readPaths, reported };
    },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
