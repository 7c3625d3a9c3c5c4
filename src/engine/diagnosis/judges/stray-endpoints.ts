/** An endpoint is not a member. One that does not answer, while all members do, is no fault of the cluster. */
import { byHand, namesText, onlyIf } from "../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { Judge } from "../finding.ts";
import { firstWhy, isLed, namesIn, silentMembers, type SilentMember } from "./of-observed.ts";

/** The members of a cluster file or of a workload are wanted, whether they are listed or not. */
const isBareEndpoint = ({ id, service, host }: MemberEvidence): boolean =>
  id === undefined && service === undefined && host === undefined;

export function strayEndpoints(evidence: ClusterEvidence): SilentMember[] {
  const { listed = [], members } = evidence;
  const doAllServe = listed.length > 0 && listed.every(({ id }) => members.some((one) => one.id === id && isLed(one)));
  return doAllServe ? silentMembers(evidence).filter(isBareEndpoint) : [];
}

/** The verdict counts every endpoint, and these are all that it has against the cluster. */
export function hasOnlyStrays(evidence: ClusterEvidence): boolean {
  const { verdict, members } = evidence;
  const strays = namesIn(strayEndpoints(evidence));
  if (strays.length === 0 || verdict?.state !== "degraded" || verdict.causes.length > 0) return false;
  const statuses = members.flatMap(({ api }) => (api?.state === "serving" ? [api] : []));
  return (
    verdict.members.every(({ name, state }) => state === "healthy" || strays.includes(name)) &&
    statuses.every(({ leaderId, alarms }) => leaderId === statuses[0]?.leaderId && alarms !== undefined)
  );
}

export const strayEndpoint: Judge = {
  id: "stray-endpoint",
  texts: [],
  cause: "an endpoint does not answer, and every listed member answers at another, as after a removal or a recovery",
  remedy: "take it out of the endpoints; never let a removed member go on with its old data",
  judge(evidence) {
    const strays = strayEndpoints(evidence);
    if (strays.length === 0) return [];
    const names = namesText(namesIn(strays));
    return [
      {
        members: namesIn(strays),
        symptom: `there is no answer from ${names}`,
        impact: "note",
        certainty: "likely",
        what: `no answer from ${names}, but every listed member answers at another endpoint`,
        evidence: firstWhy(strays),
        remedies: [
          byHand`take ${names} out of the clients' endpoints`,
          onlyIf("a removed member is there", byHand`keep it stopped until its data is set aside`),
        ],
      },
    ];
  },
};
