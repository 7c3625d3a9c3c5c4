/** A cluster of one real member, and the real programs that read what is exported for them. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseEnv } from "node:util";
import { expect } from "vitest";
import { open, type ClientExport, type Cluster, type ExportedClient } from "../../src/index.ts";
import { said, type Ended } from "../support/ended.ts";
import { clients, launchApiServer } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { until } from "../support/until.ts";
import { LocalCluster, type Shape } from "../harness/local/cluster.ts";
import type { Fields } from "../harness/local/file.ts";
import { execute } from "../lab/execute.ts";

const version = "3.5.30";

export const run = (
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  timeout = 60_000,
): Promise<Ended> => execute([program, ...args], { env, timeout });

export const variablesIn = (path: string): NodeJS.Dict<string> => parseEnv(readFileSync(path, "utf8"));

export class HandedCluster extends LocalCluster {
  constructor(etcdVersion = version, shape: Shape = {}) {
    super(etcdVersion, { members: ["etcd-0"], ...shape });
  }

  get url(): string {
    const scheme = readFileSync(this.file, "utf8").includes("tls: off") ? "http" : "https";
    return `${scheme}://127.0.0.1:${this.portsOf("etcd-0").client}`;
  }

  /** Creates the cluster. @param fields of its first file; a later one has only its own */
  async create(fields: Fields): Promise<void> {
    await this.prepare();
    this.writeFile(fields);
    await this.must("up", "--yes");
  }

  library(): Promise<Cluster> {
    return open("cluster.yaml", { cwd: this.folder });
  }

  /** Exports into a folder in which the client also reads the files. */
  async export(client: ClientExport["client"], more: Partial<ClientExport> = {}): Promise<ExportedClient> {
    const out = this.at(more.out ?? client);
    return (await this.library()).exportClient({ client, ...more, out, hostDir: out });
  }

  /** Runs etcdctl with the endpoints and the files that flanneld is given. */
  asFlannel(...args: readonly string[]): Promise<Ended> {
    const variables = variablesIn(this.at("flannel", "flanneld.env"));
    return run(join(etcdFolder(version), "etcdctl"), args, {
      ETCDCTL_ENDPOINTS: variables["FLANNELD_ETCD_ENDPOINTS"],
      ETCDCTL_CACERT: variables["FLANNELD_ETCD_CAFILE"],
      ETCDCTL_CERT: variables["FLANNELD_ETCD_CERTFILE"],
      ETCDCTL_KEY: variables["FLANNELD_ETCD_KEYFILE"],
    });
  }

  /** Patroni merges the files of a folder. */
  async expectPatroniLeads(directory = "patroni"): Promise<void> {
    writeFileSync(this.at(directory, "node.yml"), "name: one\npostgresql: {}\n");
    const program = fileURLToPath(new URL("patroni-config.py", import.meta.url));
    const ended = await run(clients.python, [program, this.at(directory)]);
    expect(ended.code, said(ended)).toBe(0);
    expect(JSON.parse(ended.stdout)).toEqual({ isLeader: true, leader: "one", config: { text: "written" } });
  }

  /** Starts kube-apiserver with these flags for etcd, and has it store an object. @returns its log */
  async expectApiServerStores(name: string, words: readonly string[]): Promise<string> {
    const flags = Object.fromEntries(words.map((word) => word.slice(2).split("=") as [string, string]));
    const folder = this.at(`server-${name}`);
    mkdirSync(folder);
    const nothing = { endpoints: [], files: { ca: "", cert: "", key: "" } };
    const { child, send } = await launchApiServer(folder, nothing, flags);
    try {
      const create = () => send("/api/v1/namespaces", { metadata: { name } });
      await until(async () => [201, 409].includes((await create()).status), 120_000);
      expect((await send(`/api/v1/namespaces/${name}`)).status).toBe(200);
      expect((await send("/readyz/etcd")).body).toBe("ok");
    } finally {
      child.kill("SIGKILL");
    }
    return readFileSync(join(folder, "api-server.log"), "utf8");
  }
}
