/** Runs client-program.ts in a lab, and checks the cluster against what it was told. */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect } from "vitest";
import { swapFile } from "../../src/base/files/durable-file.ts";
import { until } from "../lab/execute.ts";
import { project } from "../lab/folders.ts";
import type { Operator } from "../lab/operator.ts";
import { said } from "../support/ended.ts";
import { clientOptions } from "../workload/child.ts";
import { contentFaults, orderFaults, type Answer, type Stored, type Written } from "./known-content.ts";

const program = join(project, "test/disasters/client-program.ts");

export class KnownClients {
  readonly prefix = `/known/${randomUUID().slice(0, 8)}/`;
  readonly answers: Answer[] = [];
  stop = (): void => undefined;
  private readonly operator: () => Operator;

  /** @param operator returns the present operator, whose members and certificate the clients use */
  constructor(operator: () => Operator) {
    this.operator = operator;
  }

  get written(): Written[] {
    return this.answers.filter((answer) => answer.type === "written");
  }

  async start(): Promise<void> {
    const { target } = await this.follow();
    const child = this.operator().lab.start([process.execPath, program, this.prefix, target]);
    child.stderr?.pipe(process.stderr);
    if (child.stdout) createInterface(child.stdout).on("line", (line) => this.answers.push(JSON.parse(line) as Answer));
    this.stop = () => void child.stdin?.end();
    await this.write();
  }

  /** Point the clients at the members that the cluster file names now. */
  async follow(): Promise<{ target: string; endpoints: readonly string[] }> {
    const { endpoints, files } = clientOptions((await this.operator().quorate(["export", "etcdctl"])).stdout);
    const tls =
      files && Object.fromEntries(Object.entries(files).map(([name, path]) => [name, readFileSync(path, "utf8")]));
    const target = join(this.operator().lab.folder, "clients.json");
    await swapFile(target, JSON.stringify({ endpoints, tls }));
    return { target, endpoints };
  }

  /** Wait until more writes are acknowledged and watched. @returns the revision of the last one */
  async write(count = 10): Promise<number> {
    const enough = this.written.length + count;
    await until("acknowledged writes", 90_000, () => this.written.length >= enough);
    const last = this.written.at(-1)?.revision ?? 0;
    await until("the watcher", 90_000, () =>
      this.answers.some((one) => one.type === "watched" && one.revision >= last),
    );
    return last;
  }

  /**
   * The cluster accepts writes, no revision went back, and every member has exactly the promised writes.
   * @param promised the revision that was restored; by default, nothing may be lost
   * @param isLost whether a recovery has announced the loss of the write with this revision
   */
  async expectKept(promised: number | string = Infinity, isLost = (_revision: number) => false): Promise<void> {
    const { endpoints } = await this.follow();
    await this.write();
    const written = this.written.filter(({ revision }) => !isLost(revision));
    expect(orderFaults(this.answers)).toEqual([]);
    expect(written[0]?.revision, "the promise covers writes").toBeLessThanOrEqual(Number(promised));
    for (const url of endpoints)
      expect(contentFaults(written, await this.stored(url), Number(promised)), url).toEqual([]);
  }

  /** These clients' keys at one member, read by etcdctl. */
  async stored(url: string): Promise<Stored> {
    const read = () =>
      this.operator().etcdctl(["get", "--prefix", this.prefix, "-w", "json"], { ETCDCTL_ENDPOINTS: url });
    let got = await read();
    // Writes succeed as soon as a majority is back, when this member may still be connecting to its peers.
    const answers = async (): Promise<boolean> => got.code === 0 || (got = await read()).code === 0;
    await until(`a read from ${url}`, 90_000, answers).catch(() => expect.fail(said(got)));
    const { kvs = [] } = JSON.parse(got.stdout) as { kvs?: { key: string; value: string; mod_revision: number }[] };
    return new Map(kvs.map(({ key, value, mod_revision: revision }) => [atob(key), { value: atob(value), revision }]));
  }
}
