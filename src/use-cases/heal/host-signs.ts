/** What the host of a failed member shows against a repair: a person's work, or a disk that is not mounted. Pure. */
import { byHand, quorate } from "../../base/errors/advice.js";
import type { HostObservation } from "../../adapters/host/host.js";
import type { MemberSpec } from "../../cluster-file/spec.js";
import { missingDisk } from "../../engine/observe/marked-disks.js";
import { leave, type Hold } from "./decision.js";

export type HostSign =
  | { readonly kind: "removed" | "disabled" | "stopped" }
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

export function holdFor(member: string, sign: HostSign): Hold {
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
