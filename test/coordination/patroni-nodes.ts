/** Three real Patroni on Debian's PostgreSQL. Only psql says who is the primary, and which rows it has. */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync, openSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import { clients } from "../recovery/real-clients.ts";
import { isRoot } from "../runner/namespaces.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { clientOptions } from "../workload/child.ts";
import type { LocalCluster } from "../harness/local/cluster.ts";

export const nodes = ["p1", "p2", "p3"] as const;
export type NodeName = (typeof nodes)[number];

export const othersThan = (node: NodeName): NodeName[] => nodes.filter((one) => one !== node);

/** Waits with pauses, since each check starts a process. */
export const eventually = (condition: () => Promise<boolean>): Promise<void> =>
  until(async () => (await condition()) || pause(250, false), 180_000);

function postgresPrograms(): string {
  const root = "/usr/lib/postgresql";
  const found = readdirSync(root)
    .map((version) => join(root, version, "bin"))
    .findLast((bin) => existsSync(join(bin, "initdb")));
  if (found === undefined) throw new Error("this test needs a server of PostgreSQL: `apt-get install postgresql`");
  return found;
}

export class PatroniNodes {
  readonly #etcd: LocalCluster;
  readonly #exported: object | undefined;
  readonly #bin = postgresPrograms();
  readonly #running = new Map<NodeName, ChildProcess>();
  #ports: readonly number[] = [];

  /** @param exported the section `etcd3` of an export; by default, the nodes connect with root's certificate */
  constructor(etcd: LocalCluster, exported?: object) {
    this.#etcd = etcd;
    this.#exported = exported;
  }

  /** Afterwards p1 leads, and the table is empty. @param settings Patroni's dynamic configuration */
  async start(settings: object): Promise<void> {
    this.#ports = await freePorts(6);
    for (const node of nodes) writeFileSync(`${this.#dataOf(node)}.yml`, await this.#configOf(node, settings));
    this.#launch("p1");
    await this.awaitLeader("p1");
    await this.sql("p1", "create table committed (n int); create user p2 replication; create user p3 replication");
    for (const node of othersThan("p1")) this.#launch(node);
    await this.catchUp("p1");
  }

  /** Afterwards p1 is the primary of another scope, with 100 rows, and p2 leads a standby cluster that follows it. */
  async startStandby(settings: object): Promise<void> {
    this.#ports = await freePorts(6);
    const standby = { ...settings, standby_cluster: { host: "127.0.0.1", port: this.#ports[0] } };
    writeFileSync(`${this.#dataOf("p1")}.yml`, await this.#configOf("p1", settings, "origin"));
    writeFileSync(`${this.#dataOf("p2")}.yml`, await this.#configOf("p2", standby));
    this.#launch("p1");
    await eventually(async () => (await this.roleOf("p1")) === "primary");
    await this.sql("p1", "create table committed as select generate_series(1, 100) n; create user p2 replication");
    this.#launch("p2");
    await eventually(async () => (await this.key("leader")) === "p2" && (await this.rowsOn("p2")) === 100);
  }

  async promoteStandby(): Promise<void> {
    const request = { method: "PATCH", body: JSON.stringify({ standby_cluster: null }) };
    await eventually(async () => (await fetch(`http://${this.#addressOf("p2", "api")}/config`, request)).ok);
    await this.awaitLeader("p2");
  }

  /** Ends all nodes at once. An orderly shutdown can wait for other nodes without a limit. */
  async stop(): Promise<void> {
    const running = [...this.#running.values()].filter((child) => child.kill("SIGKILL"));
    await Promise.all(running.map((child) => once(child, "exit")));
    const pidFiles = nodes.map((node) => join(this.#dataOf(node), "postmaster.pid")).filter((path) => existsSync(path));
    for (const path of pidFiles) process.kill(Number.parseInt(readFileSync(path, "utf8"), 10), "SIGQUIT");
    await until(() => !pidFiles.some((path) => existsSync(path)));
  }

  /** Kills the node's Patroni, which leaves its keys behind, stops its PostgreSQL, and starts both after the work. */
  async whileDead<T>(node: NodeName, work: () => Promise<T>): Promise<T> {
    this.#running.get(node)?.kill("SIGKILL");
    const pidFile = join(this.#dataOf(node), "postmaster.pid");
    process.kill(Number.parseInt(readFileSync(pidFile, "utf8"), 10), "SIGINT");
    await until(() => !existsSync(pidFile));
    return work().finally(() => this.#launch(node));
  }

  logs(): string {
    const endOf = (node: NodeName): string => readFileSync(`${this.#dataOf(node)}.log`, "utf8").slice(-2_000);
    return [...this.#running.keys()].map((node) => `${node}:\n${endOf(node)}`).join("\n");
  }

  async sql(node: NodeName, query: string): Promise<string> {
    const address = `postgres://postgres@${this.#addressOf(node, "sql")}/postgres`;
    return (await promisify(execFile)(join(this.#bin, "psql"), ["-XAtc", query, address])).stdout.trim();
  }

  /** @returns undefined when the node does not answer */
  rowsOn(node: NodeName): Promise<number | undefined> {
    return this.sql(node, "select count(*) from committed").then(Number, () => undefined);
  }

  async roleOf(node: NodeName): Promise<"primary" | "replica" | "down"> {
    const isReplica = await this.sql(node, "select pg_is_in_recovery()").catch(() => undefined);
    if (isReplica === undefined) return "down";
    return isReplica === "t" ? "replica" : "primary";
  }

  /** Reads one of Patroni's keys with etcdctl. */
  async key(name: string): Promise<string> {
    return (await this.#etcd.etcdctl("get", `/service/pg/${name}`, "--print-value-only")).trim();
  }

  awaitLeader(node: NodeName): Promise<void> {
    return eventually(async () => (await this.key("leader")) === node && (await this.roleOf(node)) === "primary");
  }

  async failOver(from: NodeName, to: NodeName): Promise<void> {
    const url = `http://${this.#addressOf(from, "api")}/failover`;
    await eventually(async () => {
      await (await fetch(url, { method: "POST", body: JSON.stringify({ candidate: to }) })).text();
      return (await this.key("leader")) === to;
    });
    await this.awaitLeader(to);
    await this.catchUp(to);
  }

  /** Commits 50,000 rows that no replica gets, since the primary refuses their users. @returns all its rows */
  async commitAlone(primary: NodeName): Promise<number> {
    await this.#refuse(primary, othersThan(primary));
    const disconnect = "select count(pg_terminate_backend(pid)) from pg_stat_replication";
    await eventually(async () => (await this.sql(primary, disconnect)) === "0");
    await this.sql(primary, "insert into committed select generate_series(1, 50000)");
    return Number(await this.rowsOn(primary));
  }

  /** Lets the replicas connect, and waits until they stream and have the primary's rows. */
  async catchUp(primary: NodeName): Promise<void> {
    await this.#refuse(primary, []);
    const streaming = "select count(*) from pg_stat_replication where state = 'streaming' and replay_lsn is not null";
    await eventually(async () => (await this.sql(primary, streaming)) === "2");
    await eventually(async () => new Set(await Promise.all(nodes.map((node) => this.rowsOn(node)))).size === 1);
  }

  /** @returns every node that was a primary during the work, or before each Patroni had made three more decisions */
  async primariesDuring(work: () => Promise<unknown>): Promise<NodeName[]> {
    const seen = new Set<NodeName>();
    let hasEnded = false;
    const working = work()
      .then(() => this.#awaitDecisions(3))
      .finally(() => (hasEnded = true));
    const watching = eventually(async () => {
      const isLast = hasEnded;
      for (const node of nodes) if ((await this.roleOf(node)) === "primary") seen.add(node);
      return isLast;
    });
    await Promise.all([working, watching]);
    return [...seen].sort();
  }

  /** Patroni logs "no action" after each loop in which it has read a leader from etcd, and has the fitting role. */
  async #awaitDecisions(count: number): Promise<void> {
    const madeBy = (node: NodeName): number =>
      readFileSync(`${this.#dataOf(node)}.log`, "utf8").split("no action. I am").length;
    const goals = [...this.#running.keys()].map((node) => ({ node, goal: madeBy(node) + count }));
    await eventually(async () => goals.every(({ node, goal }) => madeBy(node) >= goal));
  }

  async #refuse(node: NodeName, users: readonly NodeName[]): Promise<void> {
    const refused = users.map((user) => `host replication ${user} all reject\n`).join("");
    const allowed = "host all,replication all 127.0.0.1/32 trust\n";
    writeFileSync(join(this.#dataOf(node), "pg_hba.conf"), refused + allowed);
    await this.sql(node, "select pg_reload_conf()");
  }

  #launch(node: NodeName): void {
    // PostgreSQL refuses to run as root. In a user namespace it has another ID, and can still read the tests' cache.
    const asUser = isRoot() ? ["unshare", "--map-user=65534", "--map-group=65534"] : [];
    const argv = [...asUser, join(dirname(clients.python), "patroni"), `${this.#dataOf(node)}.yml`];
    const log = openSync(`${this.#dataOf(node)}.log`, "a");
    const env = { PATH: process.env["PATH"], HOME: this.#etcd.folder };
    this.#running.set(node, spawn("env", argv, { env, cwd: this.#etcd.folder, stdio: ["ignore", log, log] }));
  }

  #dataOf(node: NodeName): string {
    return join(this.#etcd.folder, node);
  }

  #addressOf(node: NodeName, service: "sql" | "api"): string {
    return `127.0.0.1:${this.#ports[nodes.indexOf(node) + (service === "sql" ? 0 : nodes.length)]}`;
  }

  async #configOf(node: NodeName, settings: object, scope = "pg"): Promise<string> {
    const { endpoints, files } = clientOptions((await this.#etcd.must("export", "etcdctl")).stdout);
    const hosts = endpoints.map((url) => new URL(url).host);
    return JSON.stringify({
      scope,
      name: node,
      etcd3: this.#exported ?? { hosts, protocol: "https", cacert: files?.ca, cert: files?.cert, key: files?.key },
      restapi: { listen: this.#addressOf(node, "api"), connect_address: this.#addressOf(node, "api") },
      watchdog: { mode: "off" },
      bootstrap: {
        dcs: { loop_wait: 1, postgresql: { use_pg_rewind: true }, ...settings },
        initdb: ["no-sync", { auth: "trust" }],
      },
      postgresql: {
        listen: this.#addressOf(node, "sql"),
        connect_address: this.#addressOf(node, "sql"),
        data_dir: this.#dataOf(node),
        bin_dir: this.#bin,
        pgpass: `${this.#dataOf(node)}.pgpass`,
        authentication: { superuser: { username: "postgres" }, replication: { username: node } },
        basebackup: ["no-sync", { checkpoint: "fast" }],
        parameters: {
          unix_socket_directories: "",
          fsync: "off",
          shared_buffers: "16MB",
          wal_retrieve_retry_interval: "500ms",
        },
      },
    });
  }
}
