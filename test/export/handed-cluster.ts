/** A cluster of one real member, and the real programs that read what is exported for them. */
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseEnv } from "node:util";
import { expect } from "vitest";
import { open, type ClientExport, type Cluster, type ExportedClient } from "../../src/index.ts";
import { LocalOperator } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { clients, launchApiServer } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { acceptingWeakRoles } from "../support/weak-roles.ts";

const version = "3.5.30";

export const run = (
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  timeoutMs = 60_000,
): Promise<Ended> =>
  new Promise((resolve) => {
    const child = execFile(program, args, { env, timeout: timeoutMs }, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : (child.exitCode ?? 255), stdout, stderr }),
    );
  });

export const variablesIn = (path: string): NodeJS.Dict<string> => parseEnv(readFileSync(path, "utf8"));

export class HandedCluster extends LocalOperator {
  url = "";
  #start = "";

  async start(more: string, etcdVersion = version): Promise<void> {
    const [client, peer] = await freePorts(2);
    await this.init(etcdVersion);
    const member = `allow-single: true\nmembers:\n  etcd-0: { client: { port: ${client} }, peer: { port: ${peer} } }\n`;
    this.#start = readFileSync(this.at("cluster.yaml"), "utf8").replace(/^members:\n(?: .*\n)+/m, member);
    this.url = `${more.includes("tls: off") ? "http" : "https"}://127.0.0.1:${client}`;
    await this.up(more);
  }

  write(more: string): void {
    let start = /^tls:/m.test(more) ? this.#start.replace(/^tls:.*\n(?: .*\n)*/m, "") : this.#start;
    if (/^(auth:|tls: off)/m.test(more)) start = start.replace(/^auth:.*\n(?: .*\n)*/m, "");
    writeFileSync(this.at("cluster.yaml"), `${start}\n${acceptingWeakRoles(more)}\n`);
  }

  async up(more: string): Promise<void> {
    this.write(more);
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
