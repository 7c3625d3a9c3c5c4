/** Where a member's data is now, which is not where the cluster file has it while a move is pending. Pure. */
import type { Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { moveFacts } from "./move-facts.ts";

export interface PresentData {
  /** The member with the directories that have its data. undefined: a copy is between its old and its final names. */
  readonly place: MemberSpec | undefined;
  /** The observation, with what it has found in these directories. */
  readonly host: Reachable;
  /** A move is unfinished, so the member's unit starts nothing. */
  readonly isHeld: boolean;
}

/** @param host with its `source`, as `withSource` adds it */
export function presentData(spec: Spec, member: MemberSpec, host: Reachable): PresentData {
  const { move } = moveFacts(spec, member, host, ({ data }) => data.kind === "member");
  if (move === undefined) return { place: member, host, isHeld: false };
  const { from, unfinished } = move;
  if (unfinished?.phase === "copied") return { place: undefined, host, isHeld: true };
  const { data, databaseBytes, dataUsers, disks } = host.source ?? host;
  return {
    place: { ...member, paths: { ...member.paths, data: from.data, wal: from.walDir, walDir: from.walDir } },
    host: { ...host, data, databaseBytes, dataUsers, disks: { ...host.disks, ...disks } },
    isHeld: unfinished !== undefined,
  };
}
