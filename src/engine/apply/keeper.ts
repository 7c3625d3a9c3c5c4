/** What a run keeps besides its steps: the lock, the records and the copies of its journal. */
import type { LockHolder, Owner } from "../../adapters/host/host.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import type { Facts } from "../observe/facts.ts";
import type { Observation } from "../observe/observation.ts";
import type { Journal } from "./journal.ts";

export interface Keeper {
  /** Owner of the journal's copies; absent when there are none. */
  readonly owner?: Owner;
  /** @throws QuorateError E_LOCKED; no lock is held then */
  lock(holder: LockHolder): Promise<RunLock>;
  /** Called before the first step. @returns the cluster in the operator's records */
  recordStart?(observation: Observation): Promise<Formed | undefined>;
  /** Called when the run has reached its goal. */
  recordDone?(reached: Facts, observation: Observation): Promise<void>;
  /** Stores this machine's records on the hosts, however the run has ended. */
  shareRecords?(): Promise<void>;
  /** Sends what the copies still lack. */
  sendJournal?(journal: Journal): Promise<void>;
}

export interface RunLock {
  /** The members whose hosts could not be written, and so are not locked. */
  readonly unwritable?: readonly string[];
  /** The cluster, observed under the lock. */
  observe(): Promise<Observation>;
  /** Called before each stage, for a lock that can end while its run goes on. @throws QuorateError E_LOCKED */
  confirm?(): Promise<void>;
  release(): Promise<void>;
}
