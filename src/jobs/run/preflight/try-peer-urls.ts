/** A repair lists each pod at the peer URL that its settings show. A cluster that works shows whether that is right. */
import { QuorateError } from "../../../base/errors/errors.js";
import type { MemberSpec } from "../../../cluster-file/spec.js";
import { servingIn } from "../../../engine/observe/observation.js";
import type { Survey } from "../survey/survey.js";
import type { Trial } from "./trial.js";

/** None for a single member, which nobody dials, and none without a leader: the addresses may have changed. */
export function peerUrlTrials({ spec, observation }: Pick<Survey, "spec" | "observation">): Trial[] {
  const { members = [] } = spec.workload ?? {};
  if (members.length < 2 || members.some(({ place }) => place.kind !== "pod")) return [];
  return servingIn(observation.etcd).flatMap(({ name, status, listing }): Trial[] => {
    const member = spec.members.find((one) => one.name === name);
    const listed = listing?.members.find(({ id }) => id === status.memberId);
    if (member === undefined || listed === undefined || status.leaderId === "0") return [];
    return [
      {
        what: "the peer URL, against the member list",
        member: name,
        run: async () => compare(member, listed.peerUrls),
      },
    ];
  });
}

function compare({ name, peer }: MemberSpec, listed: readonly string[]): undefined {
  if (listed.includes(peer.url)) return undefined;
  throw new QuorateError("E_ADOPT_LAYOUT", `the settings of ${name} do not show the peer URL at which it is listed`, {
    expected: listed.join(", "),
    found: peer.url,
    next: "set --initial-advertise-peer-urls to the listed URL; if the others can reach both, add --skip-host-checks",
  });
}
