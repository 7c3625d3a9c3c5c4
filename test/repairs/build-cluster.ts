/** Gives a site the cluster of a case, and its history, with etcd's own tools. */
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { insist, memberList, untilServing } from "../harness/etcdctl.ts";
import { harms } from "../harness/harms.ts";
import { hasUsers, placeOf, victimsOf, type RepairCase } from "./case.ts";
import { harmData } from "./harm-data.ts";
import { correctNotes, untilNoted } from "./notes.ts";
import { walDirectoryOf } from "./quirks.ts";
import { firstBootstrapOf, formerMember, foundersOf, initialClusterOf, lastBootstrapOf } from "./settings.ts";
import { peerUrlOf, rootPassword, type Bootstrap } from "./settings.ts";
import type { Site } from "./site.ts";
import { oldestKey } from "./writes.ts";

const first = "etcd-0";

export async function buildCluster(site: Site, one: RepairCase): Promise<void> {
  const owner = new Owner(site, one);
  await owner.bootstrap();
  await insist(site, first, ["put", oldestKey, "oldest"]);
  if (one.history === "rebuilt") await owner.rebuild(victimsOf(one)[0] ?? first);
  if (one.history === "restored") await owner.restore();
  await owner.define(site.members, (member) => lastBootstrapOf(one, member));
  await untilServing(site);
  if (!hasUsers(one)) return;
  await insist(site, first, ["user", "add", `root:${rootPassword}`]);
  if (one.users === "certificates") {
    await insist(site, first, ["user", "add", "etcd", "--no-password"]);
    await insist(site, first, ["user", "grant-role", "etcd", "root"]);
  }
  await insist(site, first, ["auth", "enable"]);
}

class Owner {
  readonly #defined = new Map<string, Bootstrap>();
  private readonly site: Site;
  private readonly one: RepairCase;

  constructor(site: Site, one: RepairCase) {
    this.site = site;
    this.one = one;
  }

  /** Restarts only the members whose settings change, and those with equal settings together. */
  async define(members: readonly string[], bootstrapOf: (member: string) => Bootstrap): Promise<void> {
    for (const member of members) {
      const bootstrap = bootstrapOf(member);
      if (isDeepStrictEqual(this.#defined.get(member), bootstrap)) continue;
      const alike = members.filter((other) => isDeepStrictEqual(bootstrapOf(other), bootstrap));
      await this.site.define(alike, bootstrap);
      for (const other of alike) this.#defined.set(other, bootstrap);
    }
  }

  async bootstrap(): Promise<void> {
    const { site, one } = this;
    const founders = foundersOf(one);
    await this.#start(founders);
    if (one.bootstrap === "outdated") await this.#remove(formerMember, first);
    for (const member of site.members.filter((name) => !founders.includes(name))) {
      await this.#add(member, first);
      await this.#start([member]);
    }
  }

  async rebuild(member: string): Promise<void> {
    const { site, one } = this;
    const through = site.members.find((name) => name !== member) ?? member;
    const edited = placeOf(one) === "pods" ? site.members : [member];
    await this.define(edited, () => ({ listed: site.members, state: "existing" }));
    await untilServing(site);
    await this.#remove(member, through);
    if (one.script === "asks-list") {
      // This script adds its member again by itself, as soon as it is restarted.
      await site.whileDown([member], () => undefined);
    } else {
      await this.#add(member, through);
      await harmData(site, one, "emptied", [member]);
    }
    await untilServing(site);
    await untilNoted(site, one, [member]);
  }

  /** The restored cluster has another token, and so other IDs, than the settings give. */
  async restore(): Promise<void> {
    const { site } = this;
    const scratch = mkdtempSync(join(tmpdir(), "quorate-restored-"));
    try {
      await insist(site, first, ["snapshot", "save", join(scratch, "snapshot.db")]);
      await site.whileDown(site.members, () => {
        for (const member of site.members) this.#restoreData(member, scratch);
      });
    } finally {
      rmSync(scratch, { recursive: true });
    }
    await untilServing(site);
    await correctNotes(site, this.one);
  }

  #restoreData(member: string, scratch: string): void {
    const { site, one } = this;
    const programs = etcdFolder(one.version);
    const tool = join(programs, existsSync(join(programs, "etcdutl")) ? "etcdutl" : "etcdctl");
    const flags = [
      `--name=${member}`,
      `--data-dir=${member}`,
      `--initial-cluster=${initialClusterOf(one, site.layout, site.members)}`,
      `--initial-advertise-peer-urls=${peerUrlOf(one, site.layout, member)}`,
      "--initial-cluster-token=restored",
    ];
    execFileSync("unshare", ["--net", tool, "snapshot", "restore", "snapshot.db", ...flags], {
      cwd: scratch,
      stdio: "pipe",
    });
    const data = site.dataOf(member);
    harms["data removed"](data);
    rmSync(walDirectoryOf(one, data), { recursive: true, force: true });
    cpSync(join(scratch, member, "member"), join(data, "member"), { recursive: true });
    execFileSync("chown", ["-R", `--reference=${data}`, join(data, "member")]);
    renameSync(join(data, "member", "wal"), walDirectoryOf(one, data));
  }

  async #start(members: readonly string[]): Promise<void> {
    await this.define(members, (member) => firstBootstrapOf(this.one, member));
    for (const member of members) await insist(this.site, member, ["get", "/"]);
    await untilNoted(this.site, this.one, members);
  }

  async #add(member: string, through: string): Promise<void> {
    const url = peerUrlOf(this.one, this.site.layout, member);
    await insist(this.site, through, ["member", "add", member, `--peer-urls=${url}`]);
  }

  async #remove(member: string, through: string): Promise<void> {
    const listed = (await memberList(this.site, through)).find(({ name }) => name === member);
    if (listed === undefined) throw new Error(`etcd lists no member ${member}`);
    await insist(this.site, through, ["member", "remove", listed.id]);
    await insist(this.site, through, ["get", "/"]);
  }
}
