/**
 * Each API server uses only the member on its own node, and caches what it has read. So it stops before that member
 * gets other data, and starts when the member serves again.
 */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { canServe } from "../../observe/quorum.ts";
import type { ProposedStage, Rule } from "../request.ts";

export const stopControlPlanes = (members: readonly MemberSpec[], now: Facts): ProposedStage => ({
  title: "stop the control plane",
  steps: members
    .filter(({ name }) => (now.members[name]?.controlPlane ?? "stopped") !== "stopped")
    .map(({ name }) => ({ kind: "stop-control-plane", member: name })),
});

/** A learner refuses the API server's requests. */
function servesApiServer(now: Facts, member: MemberSpec): boolean {
  const { serving, learner, caughtUp, controlPlane, process, data } = factsAbout(now, member);
  if (controlPlane === undefined || learner) return false;
  if (now.found?.restored !== undefined) return true;
  if (serving === "yes") return caughtUp === "yes";
  // Of members that start together, no effect says that the first serves.
  return isStopped(now, member) && process === "up" && data === "ours" && canServe(now);
}

export const isStopped = (now: Facts, member: MemberSpec): boolean =>
  (factsAbout(now, member).controlPlane ?? "started") !== "started";

/** Does not wait for them: an API server that fails for a reason of its own must not hold up the repair of etcd. */
export const startControlPlanes = (members: readonly MemberSpec[]): ProposedStage => ({
  title: "start the control plane",
  steps: members.map(({ name }) => ({ kind: "start-control-plane", member: name, awaitsApiServer: false })),
});

export const startBesideVoters: Rule = ({ spec }, now) =>
  startControlPlanes(spec.members.filter((member) => servesApiServer(now, member) && isStopped(now, member)));

/** The last rule of a goal. */
export const awaitApiServers: Rule = ({ spec }, now) =>
  bringBack(
    spec.members.filter((member) => servesApiServer(now, member)),
    now,
  );

export const bringBack = (members: readonly MemberSpec[], now: Facts): ProposedStage => ({
  title: "bring the API servers back",
  steps: members
    .filter((member) => isStopped(now, member) || factsAbout(now, member).apiServer === "no")
    .map(({ name }) => ({ kind: "start-control-plane", member: name, awaitsApiServer: true })),
});
