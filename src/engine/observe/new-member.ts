/** A host's journal outlives `destroy`, and the next cluster's unit has the same name. Pure. */
import type { Reachable } from "../../adapters/host/host.ts";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { runsNoProcess } from "./observation.ts";
import { runsByOwnUnit } from "./observe-source.ts";

/** quorate has written its unit or is to write it, and no marker says that it has served. Its log may be another's. */
export function isNewMember(spec: Spec, member: MemberSpec, host: Reachable): boolean {
  const { marker, texts, foreignStart, service } = host;
  const supervisor = supervisorOf(spec);
  const hasOwnUnit = supervisor.startsAtBoot && supervisor.logSource(member).kind === "unit";
  if (marker !== undefined || !hasOwnUnit) return false;
  const isToInstall = texts[member.paths.unit] === undefined && (foreignStart ?? service.pid) === undefined;
  return isToInstall || runsByOwnUnit(member, host);
}

/** It has neither run, nor failed, nor left data. So the last lines of its unit are not known to be its own. */
export function showsNoStart(spec: Spec, member: MemberSpec, host: Reachable): boolean {
  const { data, service } = host;
  const isAtRest = runsNoProcess(host) && service.state !== "failed" && service.restarts === 0;
  return isAtRest && (data.kind === "absent" || data.kind === "empty") && isNewMember(spec, member, host);
}
