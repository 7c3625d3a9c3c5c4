/** What the judges have in common that need no examination, only what `status` observes. */
import { platformOf } from "../site-of.ts";
import type { Silence } from "../evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { Installed } from "../evidence/installation-evidence.ts";
import type { Found, Judge } from "../finding.ts";

/** A finding without its effect on the cluster, which the verdict tells. */
export type Sighting = Pick<Found, "members" | "what" | "evidence" | "remedies" | "onlyQuorate"> &
  Partial<Pick<Found, "symptom" | "explains">>;

export interface Sighter extends Omit<Judge, "judge" | "texts"> {
  readonly texts?: readonly string[];
  sight(evidence: ClusterEvidence): Sighting[];
}

export function judgeBySight({ sight, ...traits }: Sighter): Judge {
  const judge: Judge = {
    texts: [],
    leadsTo: [],
    ...traits,
    judge: (evidence) => sight(evidence).map((sighting) => asFound(judge, sighting, evidence)),
  };
  return judge;
}

type Traits = Pick<Judge, "isCertain" | "leadsTo" | "restoreIsUseless">;

export function asFound(judge: Traits, sighting: Sighting, evidence: ClusterEvidence): Found {
  const { isCertain, leadsTo = [], restoreIsUseless } = judge;
  const explains = [...leadsTo.map((id) => ({ id, members: sighting.members })), ...(sighting.explains ?? [])];
  return {
    ...effectIn(evidence),
    ...sighting,
    certainty: isCertain === true ? "certain" : "likely",
    explains: explains.length === 0 ? undefined : explains,
    restoreIsUseless,
  };
}

export const effectIn = ({ verdict }: ClusterEvidence): Pick<Found, "symptom" | "impact"> => ({
  symptom: verdict?.summary ?? "members do not serve",
  impact: verdict?.state === "down" || verdict?.unreachable === true ? "down" : "member",
});

/** These say only that etcd does not run. */
export const absence: readonly string[] = ["not-running", "stopped-by-signal", "peer-port-refused", "peer-down"];

/** Those of the cluster file or the endpoints. Evidence without `login` has too little for these judges. */
export const givenMembers = ({ login, members }: ClusterEvidence): MemberEvidence[] =>
  login === undefined ? [] : members.filter(({ isUnexpected }) => isUnexpected !== true);

export type SilentMember = MemberEvidence & { readonly api: Silence };

export const isSilent = (member: MemberEvidence): member is SilentMember => member.api?.state === "silent";

export const silentMembers = (evidence: ClusterEvidence): SilentMember[] => givenMembers(evidence).filter(isSilent);

export const installedOf = ({ installation }: MemberEvidence): Installed | undefined =>
  installation?.state === "unseen" ? undefined : installation;

export const lacksData = ({ data }: MemberEvidence): boolean => data?.content === "absent" || data?.content === "empty";

export const isLed = ({ api }: MemberEvidence): boolean => api?.state === "serving" && api.leaderId !== undefined;

export const namesIn = (members: readonly { readonly name: string }[]): string[] => members.map(({ name }) => name);

/** The error of the first, which stands for all. */
export const firstWhy = (members: readonly SilentMember[]): string[] => members.slice(0, 1).map(({ api }) => api.why);

export const areNodesKept = (evidence: ClusterEvidence): boolean =>
  platformOf(evidence).keeps?.includes("nodes") === true;
