/** Machines with records of their own, and one cluster of real processes whose files lie outside all of them. */
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { LocalOperator } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { run } from "../export/handed-cluster.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";

export class Colleague extends LocalOperator {
  readonly records = join(this.folder, ".quorate", "team");

  get text(): string {
    return readFileSync(join(this.folder, "cluster.yaml"), "utf8");
  }

  set text(text: string) {
    writeFileSync(join(this.folder, "cluster.yaml"), text);
  }
}

export class Colleagues {
  readonly founder: Colleague;
  readonly version: string;
  readonly #all: Colleague[] = [];
  #ports: number[] = [];

  /** @param main the founder's command; by default that of this checkout */
  constructor(version: string, main?: string) {
    this.version = version;
    this.founder = new Colleague(main);
  }

  /** A cluster file with the first `count` of three members. */
  async file(count: number, more = "", settings = ""): Promise<string> {
    if (this.#ports.length === 0) this.#ports = await freePorts(6);
    const members = [0, 1, 2].slice(0, count).map((index) => {
      const paths = ["data", "certificates", "binaries", "unit", "state"].map(
        (name) => `${name}: ${this.onHost(index, name)}`,
      );
      const ports = `client: { port: ${this.#ports[index]} }, peer: { port: ${this.#ports[index + 3]} }`;
      return `  m${index}: { ${ports}, paths: { ${paths.join(", ")} } }`;
    });
    return [
      "name: team\nhosts: local\nallow-single: true",
      `etcd: { version: ${this.version}, settings: { ${settings} } }`,
      `members:\n${members.join("\n")}`,
      `release: { sources: [given], from: ${etcdFolder(this.version)} }`,
      `${more}\n`,
    ].join("\n");
  }

  /** Gives this cluster file to every machine that has been started. */
  share(text: string): void {
    for (const machine of [this.founder, ...this.#all]) machine.text = text;
  }

  onHost(index: number, ...path: readonly string[]): string {
    return join(this.founder.folder, `host-${index}`, ...path);
  }

  /** @param flags of `state export` @returns starts a machine that is empty but for this export and the given file */
  async exported(...flags: readonly string[]): Promise<(text?: string, main?: string) => Promise<Colleague>> {
    const identity = await generateX25519Identity();
    const recipient = await identityToRecipient(identity);
    const ended = await this.founder.quorate("state", "export", "-", "--recipient", recipient, ...flags);
    expect(ended.code, said(ended)).toBe(0);
    return async (text, main) => {
      const machine = new Colleague(main);
      this.#all.push(machine);
      if (text !== undefined) machine.text = text;
      writeFileSync(join(machine.folder, "identity"), `${identity}\n`, { mode: 0o600 });
      writeFileSync(join(machine.folder, "state.age"), ended.stdout);
      await machine.ends(0, "state", "import", "state.age", "--identity", "identity");
      return machine;
    };
  }

  /** Asks the first member, with this machine's certificate. */
  etcdctl(args: readonly string[], { records }: Colleague = this.founder): Promise<Ended> {
    const live = join(records, "pki/client/live");
    return run(join(etcdFolder(this.version), "etcdctl"), ["--command-timeout=10s", ...args], {
      ETCDCTL_ENDPOINTS: `https://127.0.0.1:${this.#ports[0]}`,
      ETCDCTL_CACERT: join(live, "ca.pem"),
      ETCDCTL_CERT: join(live, "root.pem"),
      ETCDCTL_KEY: join(live, "root-key.pem"),
    });
  }

  async leave(): Promise<void> {
    await this.founder.leave();
    for (const { folder } of this.#all) rmSync(folder, { recursive: true, force: true });
  }
}
