/** The members of a case as their owner's systemd units, each on a host of its own. */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Timed, must } from "../../lab/execute.ts";
import type { Lab } from "../../lab/lab.ts";
import { namespaceOf } from "../../lab/network.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { membersOf, type RepairCase } from "../case.ts";
import type { CertificatesFor } from "../certificates.ts";
import {
  certificateNamesOf,
  clientUrlOf,
  etcdctlFlags,
  hasAuthority,
  logFile,
  settingsOf,
  type Bootstrap,
} from "../settings.ts";
import type { Shell, Site } from "../site.ts";
import { scriptOf, scriptPath } from "../start-scripts.ts";
import { applyCircumstances, inNetworkOf } from "./host-circumstances.ts";
import { Hosts } from "./hosts.ts";
import { ownersFilesOf, userOf } from "./owners-files.ts";
import { describeShells, homeOnHost, seatOf, shellOnHost, shellOverSsh } from "./shells.ts";

const wipe = readFileSync(new URL("wipe.sh", import.meta.url), "utf8");
const start = "systemctl reset-failed; systemctl start --no-block etcd";
/** A leader that stops beside its peers would wait seven seconds for one of them to take over. */
const stop = "timeout 2 systemctl stop etcd || { systemctl kill --signal=KILL etcd; systemctl stop etcd; }";
const watched = "/etc/etcd /etc/systemd/system /etc/hosts /etc/default /run/systemd/system* /usr/local/bin";

export class UnitsSite implements Site {
  readonly members: readonly string[];
  readonly layout: Hosts;
  readonly shell: Shell;
  private readonly lab: Lab;
  private readonly one: RepairCase;
  private readonly authorities: Readonly<Record<"usual" | "ofPeers", CertificatesFor>>;

  constructor(
    lab: Lab,
    one: RepairCase,
    build: string,
    authorities: Readonly<Record<"usual" | "ofPeers", CertificatesFor>>,
  ) {
    this.lab = lab;
    this.one = one;
    this.authorities = authorities;
    this.members = membersOf(one);
    this.layout = new Hosts(lab, one);
    this.shell = one.seenFrom === "host" ? shellOnHost(this.layout, one) : shellOverSsh(lab, this.layout, one, build);
  }

  /** Gives the hosts of these members the programs, a user, an empty data directory, and a certificate of their own. */
  async install(members: readonly string[]): Promise<void> {
    const { lab, layout, one } = this;
    for (const directory of [lab.folder, ...lab.hosts.map(({ root }) => join(root, "etc"))])
      writeFileSync(join(directory, "hosts"), layout.hostsFile());
    await Promise.all(members.map((member) => layout.of(member).boot()));
    for (const member of hasAuthority(one) ? members : []) {
      const names = certificateNamesOf(one, layout, [member]);
      const directory = join(layout.of(member).root, layout.tlsDirectory);
      cpSync(this.authorities.usual(names), directory, { recursive: true });
      if (one.quirk === "peer-authority")
        cpSync(this.authorities.ofPeers(names), join(directory, "peer"), { recursive: true });
    }
    const owned = `/etc/etcd ${layout.dataDirectory} ${layout.dataDirectory}-log ${dirname(logFile)}`;
    const script = `set -e
      id etcd || useradd --system etcd
      ln -s /opt/etcd-${one.version}/etcd* /usr/local/bin/
      ln -s /etc/systemd/system/etcd.service /etc/systemd/system/multi-user.target.wants/
      mkdir -p -m 700 ${owned} ${homeOnHost}
      chown -R ${userOf(one)}: ${owned}`;
    await this.#onHosts(members, script);
    for (const member of members) await applyCircumstances(layout.of(member), one);
  }

  async define(members: readonly string[], bootstrap: Bootstrap): Promise<void> {
    for (const member of members) {
      const files = ownersFilesOf(this.one, settingsOf(this.one, this.layout, member, bootstrap));
      for (const [path, text] of Object.entries(files)) writeFileSync(join(this.layout.of(member).root, path), text);
      if (this.one.script === "none") continue;
      writeFileSync(join(this.layout.of(member).root, scriptPath), scriptOf(this.one, this.layout, member), {
        mode: 0o755,
      });
    }
    await this.#onHosts(members, `systemctl daemon-reload; ${this.#stop}; ${start}`);
  }

  etcdctl(member: string, args: readonly string[], input = ""): Promise<Timed> {
    const { one, layout } = this;
    const flags = [`--endpoints=${clientUrlOf(one, layout, member)}`, ...etcdctlFlags(one, this.authorities.usual([]))];
    const enter = one.clientPort === "loopback" ? inNetworkOf(layout.of(member)) : [];
    return this.lab.run([...enter, join(etcdFolder(one.version), "etcdctl"), ...flags, ...args], { input });
  }

  dataOf(member: string): string {
    const below = this.one.quirk === "default-directory" ? `${member}.etcd` : "";
    return join(this.layout.of(member).root, this.layout.dataDirectory, below);
  }

  async whileDown(members: readonly string[], work: () => void): Promise<void> {
    await this.#onHosts(members, this.#stop);
    work();
    await this.#onHosts(members, start);
  }

  async hasExited(member: string): Promise<boolean> {
    const state = await this.layout.of(member).must("systemctl show --property=SubState,NRestarts etcd");
    return /=(failed|auto-restart|[1-9])/.test(state);
  }

  /** A host without its cable looks like one without power, and needs no boot for the next case. */
  async loseHosts(members: readonly string[]): Promise<void> {
    for (const member of members) this.layout.lost.add(member);
    if (this.one.loss === "network") await this.#setLostCables("down");
    await this.#onHosts(members, "systemctl kill --signal=KILL etcd; systemctl stop etcd");
    await this.#setLostCables("down");
  }

  async replaceHosts(members: readonly string[], bootstrapOf: (member: string) => Bootstrap): Promise<void> {
    const home = this.shell.directory;
    for (const member of members) this.layout.replaced.add(member);
    await this.install(members);
    // The operator has kept a copy of the backups and their key.
    if (this.one.seenFrom === "host" && members.includes(seatOf(this.one)))
      await must(["cp", "-aT", home, this.shell.directory]);
    await Promise.all(members.map((member) => this.define([member], bootstrapOf(member))));
  }

  restartAll(): Promise<void> {
    return this.whileDown(this.layout.hostedMembers, () => undefined);
  }

  async ownersFiles(): Promise<Readonly<Record<string, string>>> {
    const { hostedMembers, dataDirectory } = this.layout;
    const script = `find ${watched} -printf '%p\\t%y %m %u:%g %l\\n'
      find ${dataDirectory} -maxdepth 0 -printf '%p\\t%y %m %u:%g\\n'
      find ${watched} -type f -exec sha256sum {} + | awk '{ print "the content of " $2 "\\t" $1 }'`;
    const found: Record<string, string> = {};
    for (const [index, output] of (await this.#onHosts(hostedMembers, script)).entries())
      for (const [, name, value = ""] of output.matchAll(/(.+)\t(.*)/g))
        found[`${name} on ${hostedMembers[index]}`] = value;
    return found;
  }

  logOf(member: string): Promise<string> {
    const logs = `journalctl --lines 400 --output cat --unit etcd; tail -n 400 ${logFile}`;
    return this.layout.of(member).must(`{ ${logs}; } | cut -c 1-700`);
  }

  describeAccess(): string {
    return describeShells(this.lab, this.layout, this.one);
  }

  async remove(): Promise<void> {
    const used = new Set(this.members.flatMap((member) => [this.layout.firstOf(member), this.layout.of(member)]));
    await Promise.all([...used].map((host) => host.must(wipe)));
    await this.#setLostCables("up");
    rmSync(this.shell.directory, { recursive: true, force: true });
  }

  /** The neighbours forget the hosts at once, as they would within a minute. */
  async #setLostCables(state: "up" | "down"): Promise<void> {
    const { lab, layout } = this;
    if (layout.lost.size === 0) return;
    for (const member of layout.lost)
      await must(["ip", "-netns", lab.name, "link", "set", `cable${lab.hosts.indexOf(layout.firstOf(member))}`, state]);
    const namespaces = [
      lab.name,
      ...lab.hosts.filter(({ isUp }) => isUp).map(({ name }) => namespaceOf(lab.name, name)),
    ];
    for (const namespace of namespaces) await must(["ip", "-netns", namespace, "neighbour", "flush", "all"]);
  }

  /** A kill could hit the command that removes the unit's container. */
  get #stop(): string {
    return this.one.runs === "detached" ? "systemctl stop etcd" : stop;
  }

  #onHosts(members: readonly string[], script: string): Promise<string[]> {
    return Promise.all(members.map((member) => this.layout.of(member).must(script)));
  }
}
