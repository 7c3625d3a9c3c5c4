/** One lab, and in it the cluster of the present set-up. Both are used for many mistakes. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { LabHost } from "../../lab/host.ts";
import { keysOf, memberList, untilServing, type Keys, type ListedMember } from "../../harness/etcdctl.ts";
import { buildCluster } from "../build-cluster.ts";
import type { RepairCase } from "../case.ts";
import { walDirectoryOf } from "../quirks.ts";
import { lastBootstrapOf, logFile, settingsOf } from "../settings.ts";
import type { RepairLab } from "../site.ts";
import { createUnitsRepairLab } from "../units/lab.ts";
import { ownersFilesOf } from "../units/owners-files.ts";
import { UnitsSite } from "../units/site.ts";
import { writeBeforeBackup } from "../writes.ts";
import type { Files } from "./spoil.ts";

/** A leader that stops beside its peers would wait seven seconds for one of them to take over. */
const stop = "timeout 2 systemctl stop etcd || { systemctl kill --signal=KILL etcd; systemctl stop etcd; }";

export class Clusters {
  #lab: RepairLab | undefined;
  #present: Cluster | undefined;
  private readonly build: string;

  constructor(build: string) {
    this.build = build;
  }

  /** The member runs on its sound files, and its log has only that start. */
  async soundFor(setUp: RepairCase, member: string): Promise<Cluster> {
    const present = this.#present;
    if (present?.setUp.id === setUp.id && (await present.reset(member))) return present;
    this.#present = undefined;
    await present?.site.remove();
    this.#lab ??= await createUnitsRepairLab(this.build);
    const site = await this.#lab.open(setUp);
    if (!(site instanceof UnitsSite)) throw new Error("the site has no hosts");
    await buildCluster(site, setUp);
    this.#present = new Cluster(site, setUp, await writeBeforeBackup(site, setUp), await memberList(site, member));
    return this.#present;
  }

  describeAccess(): string {
    return this.#present?.site.describeAccess() ?? "";
  }

  async destroy(): Promise<void> {
    await this.#lab?.destroy();
  }
}

export class Cluster {
  /** The member whose files are not the sound ones. */
  #spoilt: string | undefined;
  readonly site: UnitsSite;
  readonly setUp: RepairCase;
  private readonly keys: Keys;
  private readonly listed: readonly ListedMember[];

  constructor(site: UnitsSite, setUp: RepairCase, keys: Keys, listed: readonly ListedMember[]) {
    this.site = site;
    this.setUp = setUp;
    this.keys = keys;
    this.listed = listed;
  }

  hostOf(member: string): LabHost {
    return this.site.layout.of(member);
  }

  soundFiles(member: string): Files {
    const { setUp, site } = this;
    return ownersFilesOf(setUp, settingsOf(setUp, site.layout, member, lastBootstrapOf(setUp, member)));
  }

  filesOf(member: string): Files {
    const { root } = this.hostOf(member);
    return Object.fromEntries(
      Object.keys(this.soundFiles(member)).map((path) => [path, readFileSync(join(root, path), "utf8")]),
    );
  }

  write(member: string, files: Files): void {
    this.#spoilt = member;
    for (const [path, text] of Object.entries(files)) writeFileSync(join(this.hostOf(member).root, path), text);
  }

  /** systemd may refuse the unit. */
  async restart(member: string): Promise<void> {
    await this.hostOf(member).exec(
      `${stop}; systemctl daemon-reload; systemctl reset-failed; systemctl start --no-block etcd`,
    );
  }

  /** It answers a read that needs a quorum with every key, and it is the member that it was. */
  async isWhole(member: string): Promise<boolean> {
    const quick = ["--dial-timeout=1s", "--command-timeout=1500ms"];
    const hurried = {
      members: this.site.members,
      etcdctl: (one: string, args: readonly string[]) => this.site.etcdctl(one, [...quick, ...args]),
    };
    const keys = await keysOf(hurried, member, 0).catch(() => undefined);
    if (!isDeepStrictEqual(keys, this.keys)) return false;
    const listed = await memberList(hurried, member, 0).catch(() => []);
    const identities = (some: readonly ListedMember[]): string[] =>
      some.map(({ id, peerUrl }) => `${id} ${peerUrl}`).toSorted();
    return isDeepStrictEqual(identities(listed), identities(this.listed));
  }

  /** @returns whether it is whole, at the latest when the time is over; an exit ends the wait if `untilExit` */
  async becomesWhole(member: string, patienceMs: number, untilExit = false): Promise<boolean> {
    for (const end = Date.now() + patienceMs; Date.now() < end;) {
      await pause(300);
      const state = await this.hostOf(member).must("systemctl show --property=SubState,NRestarts etcd");
      if (untilExit && /=(?:dead|failed|auto-restart|[1-9])/.test(state)) return false;
      if (await this.isWhole(member)) return true;
    }
    return false;
  }

  /** @returns false when the cluster is of no more use */
  async reset(next: string): Promise<boolean> {
    for (const member of new Set([this.#spoilt ?? next, next])) {
      await this.hostOf(member).exec(`${stop}; ${this.#tidying(member)}`);
      this.write(member, this.soundFiles(member));
      await this.restart(member);
      if (!(await this.becomesWhole(member, 30_000))) return false;
    }
    this.#spoilt = undefined;
    await untilServing(this.site);
    return true;
  }

  /** Removes the log, and the data that starts with wrong settings have made elsewhere. */
  #tidying(member: string): string {
    const data = this.site.dataOf(member).slice(this.hostOf(member).root.length).replace(/\/$/, "");
    const others = String.raw`\( -path /usr -o -path /opt -o -path ${data}/member -o -path ${walDirectoryOf(this.setUp, data)} \)`;
    return String.raw`find / -xdev ${others} -prune -o \( -name member -o -name '*.wal' \) -prune -exec rm -rf {} +
      rm -f ${logFile}; journalctl --quiet --rotate; rm -f /var/log/journal/*/*@*`;
  }
}
