/** The ways out of a disk that is full or read-only, for a plan that is refused and for a step that has failed. */
import { byHand, joined, quorate, withBlank, withFile } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { platformKeeps } from "../../../platforms/of-cluster.ts";

/** @param disk such as "the disk at /var" */
export const remount = (member: string, disk: string): Remedy =>
  byHand`on the host of ${member}, check ${disk} and remount it read-write`;

export function orAnotherHost(spec: Spec, member: MemberSpec): Remedy[] {
  const isReplaceable = spec.members.includes(member) && member.host.kind === "ssh" && !platformKeeps(spec, "settings");
  const remedy = byHand`or replace ${member.name} by another host in the cluster file`;
  return isReplaceable ? [withFile(joined("; ", remedy))] : [];
}

export function orAnotherSurvivor(): Remedy[] {
  const another = withBlank(quorate("recover", "--from", "MEMBER"));
  const ofCopy = withBlank(quorate("restore", "--snapshot", "FILE", "--skip-hash-check"));
  return [
    joined("; ", byHand`or continue from another member with ${another}`),
    joined(
      "; ",
      byHand`or copy its data directory to this machine, replace its host, and then restore from that copy with ${ofCopy}`,
    ),
  ];
}
