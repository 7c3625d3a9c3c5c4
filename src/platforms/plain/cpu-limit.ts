import type { Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { isInContainer, isInPod } from "../signs.ts";
import { memberAt, type Site } from "../site.ts";
import { known, line, say } from "../words.ts";

/** Twice the limit, in whole cores. */
export const raisedCores = ({ limitCores }: RemedyOf<"raise-cpu">): number => Math.ceil(2 * limitCores);

/** The control group with the limit may be a slice above the member's own unit. */
export function liftCpuLimit({ member: name }: RemedyOf<"raise-cpu">, site: Site): Remedy {
  const member = memberAt(site, name);
  const group = member.origin?.controlGroup;
  const unit = /[^/]+\.(?:service|slice)$/.exec(group ?? "")?.[0];
  if (unit === undefined || isInPod(member) || isInContainer(member))
    return say`lift the CPU limit of ${group ?? name} (CPUQuota= of a unit, limits.cpu of a pod)`;
  const lift = line("systemctl", "set-property", known(unit, "UNIT"), "CPUQuota=");
  return say`on the host of ${name}, lift the CPU limit with ${lift}`;
}
