/** What the host of a failed member shows against a repair: a person's work, or a disk that is not mounted. Pure. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { HostObservation } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { missingDisk } from "../../engine/observe/marked-disks.ts";
import { leave, wait, type Hold } from "./decision.ts";
import { disksOn } from "../../engine/observe/disk-room.ts";
import type { RequestedStop } from "../../engine/observe/requested-stop.ts";
import { stopText } from "../../engine/observe/stop-text.ts";

export type HostSign =
  | { readonly kind: "removed" | "disabled" | "stopped" }
  | ({ readonly kind: "stopped-on-request" } & RequestedStop)
  | { readonly kind: "unmounted"; readonly mount: string };

export function signOn(host: HostObservation | undefined, member: MemberSpec | undefined): HostSign | undefined {
  if (member === undefined || host?.reach !== "reachable") return undefined;
  const { installed, enabled, wasStopped } = host.service;
  // Without a marker, the host is new or was installed again, and has never had a unit.
  if (host.marker !== undefined && !enabled) return { kind: installed ? "disabled" : "removed" };
  if (wasStopped === true) return { kind: "stopped" };
  const mount = missingDisk(member, host);
  return mount === undefined ? undefined : { kind: "unmounted", mount };
}

export type DiskFault = "read-only" | "full";

/** Of the disks of the member's data and WAL. */
export function diskFaultOn(host: HostObservation | undefined, member: MemberSpec | undefined): DiskFault | undefined {
  if (member === undefined || host?.reach !== "reachable") return undefined;
  const states = disksOn(host, member.paths).map(({ state }) => state);
  return (["read-only", "full"] as const).find((fault) => states.includes(fault));
}

export function holdFor(member: string, sign: HostSign): Hold {
  if (sign.kind === "stopped-on-request") return wait("stopped", stopText(member, sign));
  if (sign.kind === "unmounted") {
    const text = `the data of ${member} was on a disk at ${sign.mount}, which is not mounted`;
    return leave(
      "refused",
      text,
      byHand`mount it, and start the member; if the disk is gone for good, run ${quorate("doctor")}`,
    );
  }
  const what = sign.kind === "removed" ? "the unit or manifest" : "the unit";
  const text = `${what} of ${member} is ${sign.kind}, so somebody may be working on its host`;
  return leave("maintenance", text, byHand`when that work is done, start the member, or run ${quorate("doctor")}`);
}
