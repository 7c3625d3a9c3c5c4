/** One member whose files lie outside the records, so that several machines share it. etcdctl judges each login. */
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { parse } from "yaml";
import { LocalOperator, said, type Ended } from "../cli/quorate.js";
import { run } from "../export/handed-cluster.js";
import { etcdFolder } from "../support/etcd-binaries.js";
import { freePorts } from "../support/free-ports.js";

const version = "3.5.30";

export class Machine extends LocalOperator {
  readonly records = join(this.folder, ".quorate", "access");

  /** @returns what it printed, on one line */
  async ends(code: number, ...args: readonly string[]): Promise<string> {
    const ended = await this.quorate(...args);
    expect(ended.code, said(ended)).toBe(code);
    expect(said(ended)).not.toContain("$2a$");
    return said(ended).replaceAll(/\s+/g, " ");
  }

  passwordOf(user: string): string {
    return readFileSync(join(this.records, "passwords", user), "utf8").trim();
  }

  /** The login in an export for Patroni. */
  exported(folder: string): { username: string; password: string } {
    const text = readFileSync(join(this.folder, folder, "patroni-etcd.yml"), "utf8");
    return (parse(text) as { etcd3: { username: string; password: string } }).etcd3;
  }
}

export class SharedMember {
  readonly laptop = new Machine();
  readonly #machines = [this.laptop];
  readonly #host = join(this.laptop.folder, "host");
  #head = "";
  #url = "";

  async start(...users: readonly string[]): Promise<void> {
    const [client, peer] = await freePorts(2);
    this.#url = `https://127.0.0.1:${client}`;
    const paths = ["data", "certificates", "binaries", "unit", "state"].map((name) => `${name}: ${this.#host}/${name}`);
    this.#head = `name: access
hosts: local
allow-single: true
etcd: { version: ${version} }
members: { m0: { client: { port: ${client} }, peer: { port: ${peer} }, paths: { ${paths.join(", ")} } } }
release: { sources: [given], from: ${etcdFolder(version)} }
backup: { to: [${this.laptop.folder}/vault] }
`;
    this.write(...users);
    await this.laptop.ends(0, "up", "--yes");
  }

  /** Every machine has the same cluster file. Each user gets a generated password, and may use all keys. */
  write(...users: readonly string[]): void {
    const lines = users.map((user) => `    ${user}: { roles: [service], password: generated }\n`);
    const auth = `auth:\n  enabled: true\n  accept-weak-roles: true\n  roles:\n    service: ["readwrite /service/*"]\n  users:\n${lines.join("")}`;
    for (const { folder } of this.#machines) writeFileSync(join(folder, "cluster.yaml"), this.#head + auth);
  }

  writeWithoutAuth(): void {
    for (const { folder } of this.#machines) writeFileSync(join(folder, "cluster.yaml"), this.#head);
  }

  /** @param flags of `state export` @returns starts a machine that has nothing but this export */
  async export(...flags: readonly string[]): Promise<() => Promise<Machine>> {
    const identity = await generateX25519Identity();
    const path = join(this.laptop.folder, `state-${crypto.randomUUID()}.age`);
    const recipient = await identityToRecipient(identity);
    await this.laptop.ends(0, "state", "export", path, "--recipient", recipient, ...flags);
    return async () => {
      const machine = new Machine();
      this.#machines.push(machine);
      writeFileSync(join(machine.folder, "identity"), `${identity}\n`, { mode: 0o600 });
      await machine.ends(0, "state", "import", path, "--identity", "identity");
      return machine;
    };
  }

  /** As root, by the laptop's certificate. */
  etcdctl(...args: readonly string[]): Promise<Ended> {
    const live = join(this.laptop.records, "pki/client/live");
    return run(join(etcdFolder(version), "etcdctl"), ["--command-timeout=10s", ...args], {
      ETCDCTL_ENDPOINTS: this.#url,
      ETCDCTL_CACERT: join(live, "ca.pem"),
      ETCDCTL_CERT: join(live, "root.pem"),
      ETCDCTL_KEY: join(live, "root-key.pem"),
    });
  }

  async admits(user: string, password: string, key = "/service/a"): Promise<boolean> {
    const ended = await this.etcdctl(`--user=${user}:${password}`, "put", key, "1");
    if (ended.code !== 0) expect(ended.stderr).toContain("authentication failed");
    return ended.code === 0;
  }

  async authRevision(): Promise<number> {
    const { stdout } = await this.etcdctl("auth", "status", "-w", "json");
    return (JSON.parse(stdout) as { authRevision: number }).authRevision;
  }

  async loseData(): Promise<void> {
    await this.laptop.ends(0, "stop", "--yes");
    rmSync(join(this.#host, "data"), { recursive: true });
  }

  async end(): Promise<void> {
    await this.laptop.quorate("destroy", "--yes", "--name", "access");
    for (const { folder } of this.#machines) rmSync(folder, { recursive: true, force: true });
  }
}
