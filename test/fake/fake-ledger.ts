import type { DrillReport } from "../../src/adapters/records/drill-report.ts";
import type { ExportRecord, Formed, Ledger, SavedSnapshot, ClientRecord } from "../../src/adapters/records/ledger.ts";
import type { MemberSpec, ListedMember } from "../../src/cluster-file/spec.ts";
import type { NotesByMember } from "../../src/cluster-file/start-script.ts";
import type { Clock } from "../../src/base/time/clock.ts";
import type { AppliedFile, SeenChanges } from "../../src/adapters/records/applied-file.ts";

/** An operator's records in memory. They are kept between runs, as files are. */
export class FakeLedger implements Ledger {
  #formed: Formed | undefined;
  #version: string | undefined;
  #knownMembers: readonly MemberSpec[] = [];
  /** Every place of a member that was ever used. */
  used: readonly MemberSpec[] = [];
  readonly #snapshots: SavedSnapshot[] = [];
  readonly #runs = new Map<string, string[]>();
  /** The clock of the fake world. */
  clock: Pick<Clock, "now"> = Date;
  /** The error of `append`, such as a full disk. */
  fault: Error | undefined;

  #clients: readonly ClientRecord[] = [];

  async clients(): Promise<readonly ClientRecord[]> {
    return this.#clients;
  }

  async recordClients(clients: readonly ClientRecord[]): Promise<void> {
    this.#clients = clients;
  }

  #applied: AppliedFile | undefined;
  #seen: SeenChanges = { changes: {} };

  async appliedFile(): Promise<AppliedFile | undefined> {
    return this.#applied;
  }

  async recordAppliedFile(applied: AppliedFile): Promise<void> {
    this.#applied = applied;
  }

  async seenChanges(): Promise<SeenChanges> {
    return this.#seen;
  }

  async recordSeenChanges(seen: SeenChanges): Promise<void> {
    this.#seen = seen;
  }

  async sealSnapshots(): Promise<void> {}

  async formed(): Promise<Formed | undefined> {
    return this.#formed;
  }

  async recordFormed(formed: Formed): Promise<void> {
    this.#formed = formed;
  }

  async chosenVersion(): Promise<string | undefined> {
    return this.#version;
  }

  async recordVersion(version: string): Promise<void> {
    this.#version = version;
  }

  async knownMembers(): Promise<readonly MemberSpec[]> {
    return this.#knownMembers;
  }

  /** Members that quorate has installed. */
  get known(): readonly MemberSpec[] {
    return this.#knownMembers;
  }

  async recordKnownMembers(members: readonly MemberSpec[]): Promise<void> {
    this.#knownMembers = members;
  }

  async places(): Promise<readonly MemberSpec[]> {
    return this.used;
  }

  async recordPlaces(places: readonly MemberSpec[]): Promise<void> {
    this.used = places;
  }

  #unexpected: readonly ListedMember[] = [];

  async unexpectedMembers(): Promise<readonly ListedMember[]> {
    return this.#unexpected;
  }

  async recordUnexpectedMembers(members: readonly ListedMember[]): Promise<void> {
    this.#unexpected = members;
  }

  async snapshots(): Promise<readonly SavedSnapshot[]> {
    return this.#snapshots;
  }

  async saveSnapshot(label: string, stream: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const _blob of stream);
    this.#snapshots.push({ label, path: `/snapshots/${label}.db`, size: 0, at: this.clock.now() });
  }

  #scriptNotes: NotesByMember = {};

  async scriptNotes(): Promise<NotesByMember> {
    return this.#scriptNotes;
  }

  async recordScriptNotes(notes: NotesByMember): Promise<void> {
    this.#scriptNotes = notes;
  }

  #exports: readonly ExportRecord[] = [];

  async exports(): Promise<readonly ExportRecord[]> {
    return this.#exports;
  }

  async recordExports(exports: readonly ExportRecord[]): Promise<void> {
    this.#exports = exports;
  }

  #drills: readonly DrillReport[] = [];

  async drills(): Promise<readonly DrillReport[]> {
    return this.#drills;
  }

  async recordDrills(reports: readonly DrillReport[]): Promise<void> {
    this.#drills = reports;
  }

  async append(run: string, lines: readonly string[]): Promise<void> {
    if (this.fault !== undefined) throw this.fault;
    this.#runs.set(run, [...(this.#runs.get(run) ?? []), ...lines]);
  }

  async runs(): Promise<readonly string[]> {
    return [...this.#runs.keys()].sort();
  }

  async read(run: string): Promise<string> {
    return `${(this.#runs.get(run) ?? []).join("\n")}\n`;
  }

  async forget(): Promise<void> {
    this.#formed = undefined;
    this.#version = undefined;
    this.#knownMembers = [];
    this.used = [];
    this.#drills = [];
    this.#exports = [];
  }
}
