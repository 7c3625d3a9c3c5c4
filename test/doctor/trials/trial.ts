/** A trial causes a fault for real, and asks `quorate doctor`, which gets no hint of it. Types only. */
import type { Finding } from "../../../src/engine/diagnosis/finding.ts";
import type { Ended } from "../../support/ended.ts";

export type Line = "3.4" | "3.5" | "3.6";

export interface Trial {
  readonly name: string;
  /** Of its tests. */
  readonly tags?: string[];
  /** IDs of the true causes; none for a healthy cluster. Each must be named, and one of them first. */
  readonly causes: readonly string[];
  /** IDs of the faults that are over, and of what is no fault but must be explained. */
  readonly past?: readonly string[];
  readonly notes?: readonly string[];
  /** 3.5 and 3.6 by default. */
  readonly lines?: readonly Line[];
  /** Only an exploration runs it: its recorded evidence and other real tests show what it does. */
  readonly isRepeat?: true;
  /** Resolves when etcd's own tools, log or metrics show the fault. */
  stage(setting: Setting): Promise<Scene>;
}

export interface Setting {
  /** Such as "3.5.30". */
  readonly version: string;
  /** Registers a clean-up. They run in reverse order. */
  atEnd(clean: () => unknown): void;
}

export interface Scene {
  /** The arguments of `quorate doctor` for each kind of access. The first is counted; none may be wrong. */
  readonly looks: Readonly<Record<string, readonly string[]>>;
  /** The operator's shell, in which `quorate`, `etcdctl` and `etcdutl` are commands: see shell.ts. */
  shell(command: string): Promise<Ended>;
  /** The only members that may be blamed; by default any. */
  readonly atFault?: readonly string[] | undefined;
  /** Does what a finding advises, where that is more than running its commands in `shell`. */
  follow?(finding: Finding): Promise<void>;
  /** Asks etcd's own tools. It must be false during the fault. Absent only where nothing lasts. */
  isRepaired?(): Promise<boolean>;
}

/** What is kept of a trial to judge it again. */
export interface Truth extends Pick<Trial, "causes" | "past" | "notes">, Pick<Scene, "atFault"> {}
