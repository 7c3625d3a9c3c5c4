/** What speaks against removing the members that the operator has called gone. */
import { adviceWord } from "../../../base/errors/advice.ts";
import { withAdvice } from "../../../base/errors/advised.ts";
import type { ListedMember } from "../../../adapters/etcd/cluster.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { Facts } from "../../observe/facts.ts";
import { servingIn, type ListedObservation, type Observation } from "../../observe/observation.ts";
import { canRemove, formatQuorum, quorum, without } from "../../observe/quorum.ts";
import type { GoneMatch, GoneMember } from "../gone-members.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { nameEachMember } from "./endpoints.ts";
import { soundHazards } from "./upkeep.ts";

export const goneHazards: HazardCheck<Connection> = (context) => {
  const { request, facts, observation } = context;
  const { listed }: ListedObservation = observation;
  if (listed?.isHidden === true) {
    const message = "the endpoint is a gRPC proxy, which hides the members";
    return [refuse("E_NOT_SEEN", undefined, message, "name the members' own endpoints")];
  }
  const unsound = soundHazards(context);
  if (unsound.length > 0) return unsound.map(withWayToQuorum);
  const { matches = [], members = [] } = request.upkeep?.removal ?? {};
  return [
    ...matches.flatMap((match) => matchProblems(match, listed?.listing?.members ?? [])),
    ...members.flatMap((member) => {
      const alive = signOfLife(member, observation);
      if (alive !== undefined) return [alive];
      return showsConnections(observation) ? [] : unseenProblems(member, facts);
    }),
  ];
};

function withWayToQuorum(problem: Problem): Problem {
  if (problem.code !== "E_NO_QUORUM") return problem;
  const next =
    "etcd removes a member only with a quorum: bring enough members back, or name the hosts that are left with --ssh, --kube or --container in place of the endpoints";
  return withAdvice(problem, { next });
}

const entryText = ({ id, name, peerUrls }: ListedMember): string =>
  `${id} (${name === "" ? "no name" : name}, ${peerUrls.join(", ")})`;

/** A second run finds the member removed, so a word that matches nothing only warns. */
export function matchProblems(match: GoneMatch, list: readonly ListedMember[]): Problem[] {
  const flag = `--gone ${match.word}`;
  const warning = { code: "E_USAGE", member: undefined, severity: "warn" } as const;
  switch (match.kind) {
    case "listed":
      return [];
    case "ambiguous": {
      const problem = refuse("E_USAGE", undefined, `${flag}: several members have this name`, "give the ID of one");
      return [{ ...problem, found: match.entries.map(entryText).join("\n") }];
    }
    case "found": {
      const message = `${flag}: the member of this name was found at its listed address, so it stays`;
      return [{ ...warning, message, next: `if that member is meant, give --gone ${adviceWord(match.entry.id)}` }];
    }
    case "unlisted": {
      const message = `${flag}: the cluster has no such member`;
      const next = "unless it has been removed already, correct the name or the ID";
      return [{ ...warning, message, found: list.map(entryText).join("\n"), next }];
    }
  }
}

/** A member without a leader may be the one that is cut off, so its missing connections say nothing. */
const showsConnections = ({ etcd }: Observation): boolean =>
  servingIn(etcd).some(({ links, status }) => links !== undefined && status.leaderId !== "0");

function signOfLife(
  { name, id, peerPortAnswers, isUnheard }: GoneMember,
  observation: Observation,
): Problem | undefined {
  const alive = (sign: string): Problem => refuse("E_NOT_GONE", name, `${name} is not gone: ${sign}`);
  const { etcd, unseen } = observation;
  if (etcd[name]?.state === "serving" || etcd[name]?.state === "denied") return alive("it answers");
  const witness = servingIn(etcd).find(
    ({ links = [], status }) => status.leaderId === id || links.some(({ to, active }) => to === id && active),
  );
  // Members notice within seconds that a process has died, but not that its host has vanished.
  if (isUnheard !== true && (witness !== undefined || unseen?.[name]?.connected === true))
    return { ...alive(`${witness?.name ?? "a peer"} is connected to it`), passing: true };
  // Another etcd may have its address by now, so the peers' reports win over this sign.
  return peerPortAnswers && !showsConnections(observation) ? alive("its peer port answers") : undefined;
}

/** The member may be a part of the present quorum, so the voters that were seen have to be one without it. */
function unseenProblems({ name }: GoneMember, facts: Facts): Problem[] {
  const { listed, learner } = facts.members[name] ?? {};
  if (learner === true && listed === "unstarted") return [];
  const unknown = `no metrics show whether a peer is still connected to ${name}`;
  if (learner === true || canRemove(facts, name)) {
    const next = `make sure that ${name} is switched off or destroyed`;
    return [{ code: "E_NOT_SEEN", member: name, message: unknown, severity: "warn", needsPerson: true, next }];
  }
  const message = `${unknown}, and no quorum was seen without it: ${formatQuorum(quorum(without(facts, name)))}`;
  return [refuse("E_NO_SPARE", name, message, nameEachMember)];
}
