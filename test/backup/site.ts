/** A local cluster of one member, whose `backup` settings each test chooses. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { expect } from "vitest";
import type { Member } from "../../src/adapters/etcd/cluster.ts";
import { loadSpec, openWorld, type BackupState, type Spec, type World } from "../../src/index.ts";
import { LocalOperator } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";

export class BackupSite extends LocalOperator {
  #file = {};

  static async start(version = "3.5.30", more: object = {}): Promise<BackupSite> {
    const [site, [client, peer]] = [new BackupSite(), await freePorts(2)];
    site.#file = {
      ...{ name: "trial", hosts: "local", "allow-single": true, etcd: { version } },
      members: { only: { client: { port: client }, peer: { port: peer } } },
      release: { sources: ["given"], from: etcdFolder(version) },
      ...more,
    };
    site.configure(undefined);
    await site.must("up", "--yes");
    return site;
  }

  configure(backup: object | undefined): void {
    writeFileSync(this.at("cluster.yaml"), JSON.stringify({ ...this.#file, backup }));
  }

  /** Runs `quorate ARGS`, which must end with this code and print this text, wherever its lines break. */
  async prints(code: number, text: string, ...args: readonly string[]): Promise<Ended> {
    const ended = await this.quorate(...args);
    expect(ended.code, said(ended)).toBe(code);
    expect(said(ended).replaceAll(/\s+/g, " ")).toContain(text);
    return ended;
  }

  readonly list = (...args: readonly string[]): Promise<BackupState> => this.json("backups", ...args);

  async inWorld<T>(work: (spec: Spec, world: World, member: Member) => Promise<T>): Promise<T> {
    process.env["QUORATE_CACHE"] = this.env.QUORATE_CACHE;
    const spec = await loadSpec(this.at("cluster.yaml"));
    const world = await openWorld(spec);
    return work(spec, world, world.cluster.member(spec.members[0]?.client.url ?? "")).finally(() => world.close());
  }

  async remove(): Promise<void> {
    this.configure(undefined);
    await this.quorate("stop", "--yes");
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Changes one bit in the middle of a file. */
export function flipByte(path: string): void {
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(bytes.length >> 1) ^ 1, bytes.length >> 1);
  writeFileSync(path, bytes);
}
