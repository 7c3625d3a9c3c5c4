/** A user in an empty folder with a new home, who runs the command line in this process. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { BackupRow } from "../../src/data/backup/rows.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { RealEtcd } from "../support/real-etcd.ts";
import { testFolder } from "./stores.ts";

export const endpointOf = ({ members }: RealEtcd, index = 0): string => new URL(members[index]?.clientUrl ?? "").host;

/** The cluster's ID, as etcdctl reports it. */
export async function idOf(etcd: RealEtcd): Promise<string> {
  const { stdout } = await etcd.etcdctl("endpoint", "status", "-w", "json");
  return BigInt(/"cluster_id":(\d+)/.exec(stdout)?.[1] ?? "").toString(16);
}

export class Desk {
  readonly folder: string = testFolder();
  readonly env: Record<string, string>;

  /** @param version of the etcd that is on PATH */
  constructor(version: string) {
    mkdirSync(this.at("home"));
    this.env = { HOME: this.at("home"), PATH: etcdFolder(version) };
  }

  at(...path: readonly string[]): string {
    return join(this.folder, ...path);
  }

  write(name: string, value: object): void {
    writeFileSync(this.at(name), JSON.stringify(value));
  }

  /** The names of the backups in a folder vault. */
  stored(vault = "vault"): string[] {
    return readdirSync(this.at(vault, "backups")).sort();
  }

  /** The command must end with this code. @returns all that it has printed, on one line */
  async ends(code: number, ...args: readonly string[]): Promise<string> {
    const said = await quorate(args, { cwd: this.folder, env: this.env });
    expect(said.code, said.out + said.err).toBe(code);
    return `${said.out} ${said.err}`.replaceAll(/\s+/g, " ");
  }

  async json<T>(code: number, ...args: readonly string[]): Promise<T> {
    const said = await quorate([...args, "--json"], { cwd: this.folder, env: this.env });
    expect(said.code, said.out + said.err).toBe(code);
    demandDescribed(args, said.out);
    return JSON.parse(said.out) as T;
  }

  async list(code: number, ...args: readonly string[]): Promise<BackupRow[]> {
    return (await this.json<{ backups: BackupRow[] }>(code, "backups", ...args)).backups;
  }
}
