/**
 * What a step needs before its run may begin. Every plan with the step is checked for it, whatever its goal, and no
 * other plan is. `plan/hazards/needs.ts` has the checks.
 */

/** A directory of the step's member. "data" stands for the directory of the WAL too, and "state" is quorate's own. */
export type Directory = "data" | "binaries" | "unit" | "certificates" | "state";

export type RoomFor =
  /** A few small files, such as a unit, certificates or a record. */
  | "files"
  | "release"
  /** The data that a restore sends. */
  | "snapshot"
  /** A second copy of the member's own database, on which it then starts. */
  | "copy"
  /** The data of a member that starts without any. */
  | "first-start"
  /** What a member with data writes from now on. Too little of it is only a warning, since a start loses nothing. */
  | "growth";

export type StepNeed =
  /** The disk is not read-only. That is enough to rename and to delete. */
  | { readonly kind: "writable"; readonly in: Directory }
  /** The disk is not read-only, and has room. */
  | { readonly kind: "room"; readonly in: Directory; readonly for: RoomFor }
  /** The machine can run quorate's unit and etcd's binaries. */
  | { readonly kind: "machine" }
  /** The step decides who has access, so this machine's records must know the CA and the CRL of the hosts. */
  | { readonly kind: "trust" }
  /** The members will dial the peer URL that the cluster file gives the member, so every host must resolve its name. */
  | { readonly kind: "peer-name" };

export const writable = (...directories: readonly Directory[]): StepNeed[] =>
  directories.map((directory) => ({ kind: "writable", in: directory }));

export const room = (directory: Directory, purpose: RoomFor): StepNeed => ({
  kind: "room",
  in: directory,
  for: purpose,
});

/** For a step that writes small files. It runs only under its host's lock, which is a file in "state". */
export const filesIn = (...directories: readonly Directory[]): StepNeed[] =>
  [...directories, "state" as const].map((directory) => room(directory, "files"));

export const isLockNeed = (need: StepNeed): boolean => need.kind === "room" && need.in === "state";

export const machine: StepNeed = { kind: "machine" };

export const trust: StepNeed = { kind: "trust" };

export const peerName: StepNeed = { kind: "peer-name" };
