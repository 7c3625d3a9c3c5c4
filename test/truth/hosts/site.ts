/** A cluster on the lab's hosts, with one more host as a spare. */
import { join } from "node:path";
import { labFolder } from "../../lab/folders.ts";
import type { LabHost } from "../../lab/host.ts";
import { createLab, type Lab } from "../../lab/lab.ts";
import { inside } from "../../lab/network.ts";
import { nameOf, type Layout } from "../case.ts";
import { Subject } from "../subject.ts";

const addressOf = (member: number): string => `10.64.3.${10 + member}`;

export interface Setting {
  readonly folder: string;
  /** The script of the build that is judged. */
  readonly main: string;
  /** The one on which the operator's commands run. */
  readonly core: number;
}

export class HostsSite extends Subject {
  readonly spare: number;
  readonly lab: Lab;
  private readonly setting: Setting;

  private constructor(lab: Lab, setting: Setting, layout: Layout) {
    super(setting.folder, setting.main, layout);
    this.lab = lab;
    this.setting = setting;
    this.spare = layout.size;
  }

  static async boot(setting: Setting, layout: Layout): Promise<HostsSite> {
    const hosts = Array.from({ length: layout.size + 1 }, (_, one) => ({ name: nameOf(one), address: addressOf(one) }));
    return new HostsSite(await createLab({ hosts, quickSsh: true }), setting, layout);
  }

  host(member: number): LabHost {
    return this.lab.host(nameOf(member));
  }

  placement(): object {
    const spares = { [nameOf(this.spare)]: addressOf(this.spare) };
    return {
      members: Object.fromEntries(this.members.map((member) => [nameOf(member), addressOf(member)])),
      ssh: { user: "root" },
      heal: { mode: "on", grace: "3s", pause: "0s", spares },
    };
  }

  clientUrl(member: number): string {
    return this.urlOf(addressOf(member), 2379);
  }

  peerUrl(member: number): string {
    return this.urlOf(addressOf(member), 2380);
  }

  listensAt(member: number): string {
    return this.clientUrl(member);
  }

  dataDirOf(): string {
    return "/var/lib/etcd";
  }

  fromHere(member: number, path: string): string {
    return join(this.host(member).root, path);
  }

  onHost(member: number, script: string): Promise<string> {
    return this.host(member).must(script);
  }

  hasPower(member: number): boolean {
    return this.host(member).isUp;
  }

  async runs(member: number): Promise<boolean> {
    return this.hasPower(member) && (await this.onHost(member, "systemctl show -P MainPID etcd")).trim() !== "0";
  }

  async kill(members: readonly number[]): Promise<void> {
    await Promise.all(members.map((one) => this.onHost(one, "systemctl kill -s KILL etcd; systemctl stop etcd")));
  }

  /** The judge has changed the files as root. */
  async start(members: readonly number[]): Promise<void> {
    const script = `chown -R etcd: ${this.dataDirOf()}; systemctl start --no-block etcd`;
    await Promise.all(members.map((one) => this.onHost(one, script)));
  }

  async setFlag(member: number, name: string, value: string): Promise<void> {
    const edit = `sed -i '/^ExecStart=/s|$| --${name}=${value}|' /etc/systemd/system/etcd.service`;
    await this.onHost(member, `${edit} && systemctl daemon-reload`);
  }

  protected override entrance(): readonly string[] {
    return inside(this.lab.name, ["taskset", "--cpu-list", String(this.setting.core)]);
  }

  /** All labs share one cache of binaries. ssh's sockets need a short path. */
  protected override environment(): NodeJS.ProcessEnv {
    const shared = { QUORATE_CACHE: join(labFolder, "quorate-cache"), TMPDIR: process.env["TMPDIR"] };
    return { ...super.environment(), ...this.lab.env, ...shared };
  }
}
