/** A restore or a recovery that has not ended, by the records on the hosts of members that were found. */
import type { Host } from "../../../adapters/host/host.js";
import { memberOnMachine, serviceOf } from "../../../cluster-file/machines-spec.js";
import type { ClusterEvidence } from "../../../engine/diagnosis/evidence/cluster-evidence.js";
import { unfinishedIn } from "../../../engine/diagnosis/evidence/compared.js";
import { questionAbout } from "../../../engine/observe/question.js";
import { recoveryPath } from "../../../engine/observe/recovery-record.js";
import { restoreRecordPath } from "../../../engine/observe/restore-record.js";
import { placementOf } from "../../connect/machines/on-machine.js";
import type { FoundMember } from "../../connect/discovery/find-member.js";

/** Only members that can be repaired have such records. */
export async function readUnfinished(
  searches: readonly { readonly host: Host; readonly found: FoundMember }[],
  now: number,
): Promise<ClusterEvidence["unfinished"]> {
  const reading = searches.map(async ({ host, found }) => {
    const placement = placementOf(found, { kind: "local" });
    if (!found.observed.root || placement.kind !== "placed") return [];
    const member = memberOnMachine(placement.member);
    const texts = [restoreRecordPath(member), recoveryPath(member)];
    const observed = await host.observe({ ...questionAbout(member, serviceOf(placement.member)), texts });
    return [{ member, observed }];
  });
  const read = (await Promise.all(reading)).flat();
  const hosts = Object.fromEntries(read.map(({ member, observed }) => [member.name, observed]));
  const members = read.map(({ member }) => member);
  return unfinishedIn(members, { at: now, hosts, etcd: {}, trust: {} });
}
