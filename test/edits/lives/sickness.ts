/** Makes hosts sick, remembers which are, and cures them. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Disk } from "../../lab/disks.ts";
import { until } from "../../lab/execute.ts";
import { limitCpu } from "../../lab/faults.ts";
import type { LabHost } from "../../lab/host.ts";
import type { Transcript } from "../../cases/transcript.ts";
import { dataOf, walOf, type Member } from "./cluster-file.ts";
import type { DiskFault, HostFault } from "./life.ts";
import { etcdOn, runningOn } from "./processes.ts";
import type { Site } from "./site.ts";

/** A fault that lasts until somebody does something about it. */
export interface Sickness {
  readonly kind: DiskFault["kind"] | "off" | "drop-in";
  readonly host: LabHost;
  readonly disk?: Disk;
  /** Without a cure, the host needs a successor. */
  readonly cure?: () => Promise<void>;
}

export const dropIn = "/etc/systemd/system/etcd.service.d/override.conf";

const unitFile = "/etc/systemd/system/etcd.service";
const lowBytes = 440 * 2 ** 20;
const slowShare = 0.15;
const rebootMs = 3_000;

/** Adds a flag to the command of a unit, which may go on over several lines. */
const withFlag = (unit: string): string => unit.replace(/^ExecStart=\S+/m, "$& --max-txn-ops=256");

const isUnwritable = ({ kind }: Sickness): boolean => kind === "full" || kind === "read-only" || kind === "hung";

export class Hosts {
  readonly sicknesses = new Set<Sickness>();
  readonly #slow = new Set<LabHost>();
  #underWay: Promise<unknown> = Promise.resolve();
  private readonly site: Site;
  private readonly transcript: Transcript;

  constructor(site: Site, transcript: Transcript) {
    this.site = site;
    this.transcript = transcript;
  }

  sicknessesOf(member: Member): Sickness[] {
    return [...this.sicknesses].filter(({ host }) => host.address === member.address);
  }

  /** Returns when the fault has begun. A reboot goes on until `settle`. */
  async strike(fault: HostFault, member: Member): Promise<void> {
    const host = this.site.hostOf(member);
    this.transcript.note(`fault: ${fault.kind} on the host of ${member.name}, ${host.address}`);
    if (fault.kind === "hand") await this.#editByHand(host, fault.edit);
    else if ("disk" in fault) await this.#harmDisk(member, fault);
    else if (fault.kind === "reboot") await this.#reboot(host);
    else {
      limitCpu(host, slowShare);
      this.#slow.add(host);
    }
  }

  /** Waits until a host that reboots is back. */
  async settle(): Promise<void> {
    await this.#underWay;
  }

  /** The disks of this member's data and WAL on which etcd cannot go on. */
  unfitDisksOf(member: Member): Sickness[] {
    const { file } = this.site;
    const paths = [dataOf(file, member), walOf(file, member) ?? dataOf(file, member)];
    return this.sicknessesOf(member).filter(
      (one) => isUnwritable(one) && paths.some((path) => this.site.diskWith(one.host, path) === one.disk),
    );
  }

  /**
   * A host is slow for one operation. So is a member's disk unwritable, if neither etcd nor quorate has needed it:
   * such faults would add up to a cluster without a sound copy. A host that has left the cluster stays sick.
   */
  async endOperation(): Promise<void> {
    await this.settle();
    for (const host of this.#slow) limitCpu(host);
    this.#slow.clear();
    await this.site.thawDisks();
    for (const sickness of this.site.file.members.flatMap((member) => this.sicknessesOf(member)).filter(isUnwritable)) {
      this.transcript.note(`fault: ${sickness.kind} on ${sickness.host.address} ends by itself`);
      this.sicknesses.delete(sickness);
      await sickness.disk?.mend();
    }
  }

  async cure(sickness: Sickness): Promise<void> {
    this.transcript.note(`operator: cures ${sickness.kind} on ${sickness.host.address}`);
    this.sicknesses.delete(sickness);
    await sickness.cure?.();
  }

  async switchOff(member: Member): Promise<void> {
    const host = this.site.hostOf(member);
    await host.powerLoss();
    this.sicknesses.add({ kind: "off", host });
  }

  async empty(member: Member): Promise<void> {
    const { file } = this.site;
    const wal = walOf(file, member);
    const paths = [`${dataOf(file, member)}/member`, ...(wal === undefined ? [] : [`${wal}/wal`])];
    await this.site.hostOf(member).must(`systemctl kill -s KILL etcd; systemctl stop etcd; rm -r ${paths.join(" ")}`);
  }

  /** The root disk and that of the data turn read-only for good. */
  async loseDisks(member: Member): Promise<void> {
    for (const disk of ["data", "root"] as const)
      await this.#harmDisk(member, { kind: "read-only", disk, stays: "for-good" });
  }

  async #harmDisk(member: Member, { kind, disk: which, stays }: Omit<DiskFault, "seat" | "when">): Promise<void> {
    const host = this.site.hostOf(member);
    const disk = this.site.diskWith(host, which === "root" ? "/" : dataOf(this.site.file, member));
    if (kind === "low") await disk.leaveFree(lowBytes);
    else if (kind === "full") await disk.fill();
    else if (kind === "hung") await disk.freeze();
    else await this.#turnReadOnly(host, disk);
    this.transcript.note(`fault: the disk at ${disk.path} of ${host.address} is ${kind}, ${stays}`);
    this.sicknesses.add(stays === "for-good" ? { kind, host, disk } : { kind, host, disk, cure: () => disk.mend() });
  }

  /** An etcd ends at its next write to such a disk, and the journal goes on in memory. */
  async #turnReadOnly(host: LabHost, disk: Disk): Promise<void> {
    if (disk.path === "/") await host.must("journalctl --relinquish-var");
    await until(`${disk.path} of ${host.name} to turn read-only`, 30_000, async () => {
      if (await disk.tryReadOnly()) return true;
      const { "data-dir": data, "wal-dir": wal } = runningOn(host)?.flags ?? {};
      const usesDisk = [data, wal].some((path) => path !== undefined && this.site.diskWith(host, path) === disk);
      if (usesDisk) await host.exec("systemctl kill --kill-who=main -s KILL etcd");
      return false;
    });
  }

  async #reboot(host: LabHost): Promise<void> {
    await host.exec("systemctl reboot");
    const comeBack = async (): Promise<void> => {
      await until(`${host.name} to go down`, 120_000, () => !host.isUp);
      await pause(rebootMs);
      await host.boot({ awaitsUnits: false });
      this.transcript.note(`fault: ${host.address} has booted`);
    };
    this.#underWay = comeBack();
    // `settle` reports the error.
    this.#underWay.catch(() => undefined);
  }

  /** In the middle of a run, the member may have no unit or no process. Then there is less to edit. */
  async #editByHand(host: LabHost, edit: Extract<HostFault, { kind: "hand" }>["edit"]): Promise<void> {
    const here = (path: string): string => join(host.root, path);
    if (edit === "stopped") await host.exec("systemctl stop etcd");
    else if (edit === "certificate") await host.exec("rm -f $(find -L /etc/etcd/ssl -name server.pem)");
    else if ((await host.exec(`test -e ${unitFile}`)).code === 0) {
      const unit = withFlag(readFileSync(here(unitFile), "utf8"));
      if (edit === "unit") writeFileSync(here(unitFile), unit);
      else {
        mkdirSync(dirname(here(dropIn)), { recursive: true });
        writeFileSync(here(dropIn), `[Service]\nExecStart=\n${/^ExecStart=(.*\\\n)*.*/m.exec(unit)![0]}\n`);
        this.sicknesses.add({ kind: "drop-in", host, cure: () => Promise.resolve(rmSync(here(dropIn))) });
      }
      await host.must("systemctl daemon-reload");
    }
    this.transcript.note(`fault: by hand, ${edit}; its etcd ${etcdOn(host) === undefined ? "does not run" : "runs"}`);
  }
}
