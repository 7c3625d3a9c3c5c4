/** Switches a host off, or puts it back to the disk of its first day in the cluster. */
import { join } from "node:path";
import { must } from "../../lab/execute.ts";
import type { LabHost } from "../../lab/host.ts";
import type { Member } from "../lives/cluster-file.ts";
import type { Seat } from "../lives/life.ts";
import { etcdOn } from "../lives/processes.ts";
import type { Fault } from "./life.ts";
import type { Team } from "./team.ts";

/** All that etcd and quorate write on a host, except the binaries, which never change in a life. */
const copyState = `set -e
for path in etc var/lib; do rm -rf "$2/$path"; mkdir -p "$2/$path"; cp -a --sparse=always "$1/$path/." "$2/$path"; done`;

export class Faults {
  /** The fault that nobody has mended yet. */
  present: { readonly member: Member; readonly lacksSignatures: boolean } | undefined;
  /** For each host with a kept disk, what the CA had signed for the hosts by then. */
  readonly #kept = new Map<LabHost, string>();
  private readonly team: Team;

  constructor(team: Team) {
    this.team = team;
  }

  /** Like the snapshot of a virtual machine, this pauses etcd for a moment. A host keeps its first one. */
  async keepDisk(seat: Seat): Promise<void> {
    const host = this.team.site.hostOf(this.team.site.memberIn(seat));
    if (this.#kept.has(host)) return;
    this.#kept.set(host, this.#signatures());
    const pid = etcdOn(host)!;
    process.kill(pid, "SIGSTOP");
    await must(["sh", "-c", copyState, "sh", host.root, imageOf(host)]).finally(() => process.kill(pid, "SIGCONT"));
  }

  async strike({ kind, seat }: Fault): Promise<void> {
    const { site, certificates, transcript, judge } = this.team;
    const member = site.memberIn(seat);
    const host = site.hostOf(member);
    transcript.note(`fault: ${kind}, on the host of ${member.name}, ${host.address}`);
    this.present = { member, lacksSignatures: kind === "older-disk" && this.#kept.get(host) !== this.#signatures() };
    await host.powerLoss();
    if (kind === "older-disk") {
      await must(["sh", "-c", copyState, "sh", imageOf(host), host.root]);
      certificates.forgetRefusalsOf(host);
      await host.boot({ awaitsUnits: false });
    }
    if (!(await judge.servesClients(30))) throw new Error("the other two members do not serve");
  }

  /** @returns whether the sick host was off */
  async switchOn(): Promise<boolean> {
    const host = this.present && this.team.site.hostOf(this.present.member);
    if (host === undefined || host.isUp) return false;
    this.team.transcript.note(`fault: ${host.address} is switched on`);
    await host.boot({ awaitsUnits: false });
    return true;
  }

  /** A disk from before a restore has another cluster, which quorate leaves to a person to stop. */
  async stopEtcd(): Promise<void> {
    const host = this.team.site.hostOf(this.present!.member);
    this.team.transcript.note(`operator: stops etcd on ${host.address}`);
    await host.must("systemctl stop etcd");
  }

  #signatures(): string {
    const { certificates, site } = this.team;
    const revoked = certificates.all.filter(({ revocation }) => revocation !== "none");
    return JSON.stringify([certificates.newestAuthority, site.file.tls, revoked.length]);
  }
}

const imageOf = (host: LabHost): string => join(host.folder, "first-day");
