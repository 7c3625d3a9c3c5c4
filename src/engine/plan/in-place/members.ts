/** Rules for members that their owner runs. One starts only where it is defined: a static pod needs its manifest. */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { dataFolders } from "../../observe/question.ts";
import { answeringQuorum, canRemove } from "../../observe/quorum.ts";
import type { Step } from "../../steps/kinds.ts";
import { desiredNext } from "../goal-version.ts";
import type { PlanRequest, Rule, RuleFor } from "../request.ts";
import { mark } from "../rules/mark.ts";
import { keptOnDisk } from "../rules/move-foreign-data.ts";
import { isGivenUp } from "../rules/remove-members.ts";
import { canBeTold } from "../rules/update-addresses.ts";
import { isStopped } from "../kubeadm/control-plane.ts";

export const hasDefinition = (now: Facts, member: MemberSpec): boolean =>
  !["absent", "unknown"].includes(factsAbout(now, member).unit);

export const withDefinitions =
  (rule: RuleFor): RuleFor =>
  (request, now, members = request.spec.members) =>
    rule(
      request,
      now,
      members.filter((member) => hasDefinition(now, member)),
    );

/** Otherwise kubelet creates a missing folder, open to all users. */
export const createDataFolders: RuleFor = (request, now, members = request.spec.members) => ({
  title: "create the data directory",
  steps: members.flatMap((member): Step[] => {
    const { directories: present, process, listed } = factsAbout(now, member);
    const isMissing = dataFolders(member).some((path) => present[path] === undefined);
    if (!isMissing || process !== "stopped" || listed === "started" || !hasDefinition(now, member)) return [];
    const { user, group } = request.spec.service;
    const { directories } = desiredNext(request, now, member);
    return [{ kind: "prepare-host", member: member.name, user, newUser: false, group, home: "/", directories }];
  }),
});

/** kubelet restarts a failing member for ever, so a process says nothing yet. */
export const markServing: Rule = (request, now) => {
  const stage = mark(request, now);
  return stage && { ...stage, steps: stage.steps.filter(({ member }) => now.members[member]?.serving === "yes") };
};

/** `etcdutl snapshot restore` lists a member at localhost, unless it is given the peer URL. */
export const correctPeerUrl: Rule = ({ spec }, now) => {
  const listed = Object.values(now.members).filter(({ listedPeerUrl }) => listedPeerUrl !== "");
  const member = spec.members.find((one) => factsAbout(now, one).serving === "yes" && canBeTold(now, one));
  if (member === undefined || listed.length !== 1) return undefined;
  const { name, peer } = member;
  const step: Step = { kind: "update-member", member: name, from: factsAbout(now, member).listedPeerUrl, to: peer.url };
  return { title: `update the peer URL of ${name} to ${peer.url}`, steps: [step] };
};

/** Members that the operator has named, and that do not serve: their nodes are to join again with kubeadm. */
export const removeStale: Rule = ({ remove }, now) => {
  const stale = remove.find((name) => {
    const { listedPeerUrl = "", serving } = now.members[name] ?? {};
    return listedPeerUrl !== "" && serving !== "yes" && canRemove(now, name);
  });
  if (stale === undefined || answeringQuorum(now).spare < 0) return undefined;
  const peerUrl = now.members[stale]?.listedPeerUrl ?? "";
  return { title: `remove the stale member ${stale}`, steps: [{ kind: "remove-member", member: stale, peerUrl }] };
};

const givenUp = (request: PlanRequest, now: Facts): MemberSpec[] =>
  request.spec.members.filter((member) => {
    const { reachable, serving, data } = factsAbout(now, member);
    const isOwn = data === "ours" || (data === "absent" && factsAbout(now, member).listed === "unstarted");
    return isGivenUp(request, member.name) && reachable === "yes" && serving !== "yes" && !isOwn;
  });

/** For `--replace-data` and `--move-aside`: kubelet must not start the member while its data is moved. */
export const setGivenUpAside: Rule = (request, now) => {
  const members = givenUp(request, now).filter((member) => hasDefinition(now, member));
  const stops = members
    .filter((member) => factsAbout(now, member).process !== "stopped")
    .map(({ name, unit }): Step => ({ kind: "stop-member", member: name, unit }));
  if (stops.length > 0) return { title: "stop the members whose data will no longer be used", steps: stops };
  const ending = `aside-${request.suffix}`;
  return {
    title: "move aside the data that does not belong to these members",
    steps: members
      .filter((member) => factsAbout(now, member).data === "foreign")
      .map((member) => ({ kind: "move-aside", member: member.name, moves: keptOnDisk(member, now, ending) })),
  };
};

/** A member that has founded a cluster takes writes that will be lost, and answers requests for the leader. */
export const stopOnForeignData: Rule = ({ spec }, now) => ({
  title: "stop the members that run on data that is not this cluster's",
  steps: spec.members
    .filter((member) => {
      const { data, process, serving } = factsAbout(now, member);
      return data === "foreign" && process === "up" && serving !== "yes";
    })
    .map(({ name, unit }): Step => ({ kind: "stop-member", member: name, unit })),
});

/** For `destroy`. All nodes or none: the lock creates quorate's folder again where an interrupted run has removed it. */
export const giveNodesBack: Rule = ({ spec }, now) => {
  const nodes = spec.members.filter((member) => factsAbout(now, member).reachable === "yes");
  const starts = (member: MemberSpec): boolean =>
    factsAbout(now, member).process === "stopped" && hasDefinition(now, member);
  if (!nodes.some((member) => factsAbout(now, member).marker === "yes" || starts(member) || isStopped(now, member)))
    return undefined;
  const steps = nodes.map((member): Step => {
    return {
      kind: "give-back",
      member: member.name,
      unit: member.unit,
      state: member.paths.state,
      starts: starts(member),
    };
  });
  return { title: "remove quorate's files from the nodes, and leave etcd to kubeadm", steps };
};
