/** The machines of a life, and what the judge knows about them. */
import type { Transcript } from "../../cases/transcript.ts";
import { Clients } from "../lives/clients.ts";
import { Judge } from "../lives/judge.ts";
import { Ledger } from "../lives/ledger.ts";
import type { Site } from "../lives/site.ts";
import { Certificates } from "./certificates.ts";
import { Faults } from "./faults.ts";
import { actors, type Actor, type TeamLife } from "./life.ts";
import type { AccessEvent } from "./listing.ts";
import { Logins } from "./logins.ts";
import { Machine } from "./machine.ts";

interface CaChange {
  readonly by: Machine;
  /** The key identifier of the old CA. */
  readonly from: string;
  /** The machines that have got an export since its beginning. */
  readonly told: Set<Machine>;
  isOver: boolean;
}

export class Team {
  readonly clients: Clients;
  readonly certificates: Certificates;
  readonly ledger = new Ledger();
  readonly judge: Judge;
  readonly faults = new Faults(this);
  readonly logins = new Logins(this);
  readonly machines: Readonly<Record<Actor, Machine>>;
  /** The commands with their exit codes. */
  readonly acts: string[] = [];
  readonly events: AccessEvent[] = [];
  /** False statements of quorate. The life goes on after them, and fails at its end. */
  readonly findings = new Map<string, string>();
  part = "at the start";
  /** The last one. */
  caChange: CaChange | undefined;
  /** The cluster file has an edit that needs a signature of the CA, and that no run has applied yet. */
  hasUnsignedEdit = false;
  /** The name of a member to which the cluster file gives a new host, until an `up` has succeeded. */
  unbuilt: string | undefined;
  readonly site: Site;
  readonly transcript: Transcript;
  readonly hasPeople: boolean;

  /** @param hasPeople the build has `state export --for` @param remembersFile it has `--file-time` */
  constructor(
    site: Site,
    transcript: Transcript,
    { keyHolders }: TeamLife,
    hasPeople: boolean,
    remembersFile: boolean,
  ) {
    this.site = site;
    this.transcript = transcript;
    this.hasPeople = hasPeople;
    this.clients = new Clients(site.lab.folder);
    this.certificates = new Certificates(site, this.clients);
    this.judge = new Judge(site, this.clients, this.ledger, transcript);
    const machineOf = (actor: Actor) =>
      new Machine(site, transcript, actor, ["laptop", ...keyHolders].includes(actor), remembersFile);
    this.machines = Object.fromEntries(actors.map((actor) => [actor, machineOf(actor)])) as Record<Actor, Machine>;
  }

  get joined(): Machine[] {
    return Object.values(this.machines).filter(({ certificate }) => certificate !== undefined);
  }

  /** The machine that is in the middle of a change of the CA. */
  get changer(): Machine | undefined {
    return this.caChange?.isOver === false ? this.caChange.by : undefined;
  }

  /** A machine that can sign. */
  get keyHolder(): Machine {
    return this.changer ?? this.joined.find((one) => one.hasCaKey && !this.isShutOut(one)) ?? this.machines.laptop;
  }

  /** The machine has had no export since another one began the last change of the CA. */
  hasOldCa(machine: Machine): boolean {
    if (this.caChange === undefined || machine === this.caChange.by) return false;
    return !this.caChange.told.has(machine);
  }

  isShutOut(machine: Machine): boolean {
    return machine.isRevoked || (this.changer === undefined && this.hasOldCa(machine));
  }

  /** Keeps each finding once, with the part of the life in which it first came. */
  find(findings: readonly string[]): void {
    for (const finding of findings) {
      this.transcript.note(`judge: ${finding}`);
      if (!this.findings.has(finding)) this.findings.set(finding, this.part);
    }
  }
}
