/** What a finished plan does not reach of the state in the cluster file, with the reasons. */
import { again, byHand, joined, namesText, onlyIf, quorate, repeating, withBlank } from "../../base/errors/advice.ts";
import type { Instructions, Remedy } from "../../base/errors/remedy.ts";
import { generally } from "../../base/errors/instructions.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { factsAbout, type Facts, type MemberFacts } from "../observe/facts.ts";
import { canAgree, formatQuorum, isLive, isVoter, quorum, reliableQuorum } from "../observe/quorum.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { floorOf, isComplete, unsettledMember } from "./goal-version.ts";
import { awayMembers } from "./hazards/membership.ts";
import { type Problem, refuse } from "./plan.ts";
import { isGivenUp, mayBeRemoved } from "./rules/remove-members.ts";
import { isBehind } from "./rules/roll.ts";
import type { PlanRequest } from "./request.ts";
import { casIn } from "../observe/trusted-cas.ts";
import { servedBothWays } from "./tls-switch.ts";
import { phaseOf } from "./trust-phase.ts";
import { wouldLockOut, unnamed } from "./rules/auth.ts";
import { awaitedCertificates } from "./clients/awaited-clients.ts";

/** @param begun the plan has stages: the run ends as a partial success instead of being refused */
export function unmetGoals(request: PlanRequest, after: Facts, begun: boolean, before: Facts): Problem[] {
  const severity = begun ? "degraded" : "refuse";
  const problem: typeof refuse = (...found) => ({ ...refuse(...found), severity });
  const toQuorum = wayToQuorum(request, after);
  const problems = request.spec.members.flatMap((member): Problem[] => {
    const facts = factsAbout(after, member);
    if (facts.listed === "absent" || facts.learner)
      return [problem("E_NOT_JOINED", member.name, describeNotJoined(member, facts, after), toQuorum)];
    if (facts.listedPeerUrl !== "" && facts.listedPeerUrl !== member.peer.url)
      return [
        problem(
          "E_NOT_MOVED",
          member.name,
          `${member.name} is still reached at ${facts.listedPeerUrl}, not at ${member.peer.url}`,
        ),
      ];
    // Otherwise a hazard has reported the missing data.
    if (facts.listed === "started" && facts.data === "absent" && !isLive(facts) && isGivenUp(request, member.name)) {
      const message = `the data of ${member.name} is missing, and ${member.name} cannot be replaced yet: ${formatQuorum(reliableQuorum(after))}`;
      return [problem("E_DATA_LOST", member.name, message, generally(byHand`bring the other members back`, again))];
    }
    return [];
  });
  const staying = Object.entries(after.members).filter(
    ([name, member]) =>
      mayBeRemoved(request, name, member) && member.listed !== "absent" && member.listed !== "unknown",
  );
  problems.push(
    ...staying.map(([name, { listed, listedPeerUrl }]) => {
      const message = `${name} cannot be removed yet: ${formatQuorum(reliableQuorum(after))}`;
      if (listed !== "unstarted") return problem("E_NOT_LEFT", name, message, toQuorum);
      const advice = adviceFor(
        request.spec,
        byHand`add a member with the peer URL ${listedPeerUrl} to the cluster file, and run ${quorate("up")} to start it; it can be removed after that`,
      );
      return problem("E_NOT_LEFT", name, `${message}; it was added, and has never started`, advice);
    }),
  );
  // A run that starts a stopped cluster can read the member list only at its end.
  const unlisted = Object.entries(after.members).filter(
    ([, { membership, listed, data }]) => membership === "former" && listed === "unknown" && data === "ours",
  );
  problems.push(
    ...unlisted.map(([name]): Problem => {
      const message = `${name} may still be a member; that is known once the cluster serves`;
      return {
        code: "E_NOT_LEFT",
        member: name,
        message,
        severity: "warn",
        ...adviceFor(request.spec, byHand`run ${quorate("up")} once more`),
      };
    }),
  );
  return [
    ...problems,
    ...awayMembers(request, before, after),
    ...rolling(request, after, problem),
    ...trustUnmetGoals(request, after, severity),
    ...authUnmetGoals(request, after, severity),
  ];
}

/** etcd changes its members only with a quorum. @returns undefined unless that is lost with hosts that do not answer */
function wayToQuorum({ spec }: PlanRequest, after: Facts): Instructions | undefined {
  const lost = Object.entries(after.members).filter(
    ([, member]) => isVoter(member) && member.listed === "started" && !isLive(member) && member.reachable !== "yes",
  );
  if (canAgree(after) || lost.length === 0) return undefined;
  const gone = lost.map(([name]) => name);
  const recover: Remedy = { kind: "recover", gone };
  const bringBack = repeating`bring ${namesText(gone)} back, and run the same command again`;
  const [they, are] = gone.length === 1 ? ["it", "is"] : ["they", "are"];
  return lost.every(([, { membership }]) => membership === "former")
    ? adviceFor(spec, recover, onlyIf(`${they} can still run with the old data`, bringBack))
    : adviceFor(spec, bringBack, onlyIf(`${they} ${are} gone for good`, recover));
}

function rolling(request: PlanRequest, after: Facts, problem: typeof refuse): Problem[] {
  const behind = request.spec.members.filter((member) => isBehind(request, after, member)).map(({ name }) => name);
  const version = floorOf(request, after);
  const waits = behind.length > 0 || (version !== request.version && anyoneRuns(after));
  if (!waits) return [];
  const what =
    behind.length > 0 ? `${behind.join(", ")} would have to be restarted` : `the cluster stays at ${version}`;
  if (isComplete(request, after)) {
    const message = `${what}, but no voter can be spared: ${formatQuorum(quorum(after))}`;
    return [problem("E_NO_SPARE", undefined, message, "add members first, or give --accept-downtime")];
  }
  const name = unsettledMember(request, after) ?? "";
  const message = `${what}, which needs every member: ${name} ${describeUnsettled(after.members[name])}`;
  return [problem("E_NO_SPARE", name, message, generally(byHand`bring it back, or take it out of the file`, again))];
}

const anyoneRuns = (now: Facts): boolean =>
  Object.values(now.members).some(({ process, version }) => process === "up" || version !== "");

function describeUnsettled(member: MemberFacts | undefined): string {
  if (member?.membership !== "desired") return "is not removed yet";
  const { reachable, process, serving, caughtUp, listed, version } = member;
  if (listed === "absent") return "is no member";
  if (member.isLeftAlone === true) return "is on a host that cannot be written";
  if (reachable !== "yes") return "cannot be reached";
  if (serving !== "yes") return process === "up" ? "runs but does not serve" : "does not run";
  if (version === "") return "does not report its version";
  return caughtUp === "yes" ? "is not known to be connected with the others" : "lags behind";
}

function describeNotJoined(
  { name, paths }: MemberSpec,
  { reachable, isLeftAlone, data, learner }: MemberFacts,
  after: Facts,
): string {
  if (learner) return `${name} is still a learner: ${formatQuorum(reliableQuorum(after))}`;
  if (isLeftAlone === true) return `${name} is no member yet, and its host cannot be written`;
  if (reachable !== "yes") return `${name} is no member yet, and its host cannot be reached`;
  if (data !== "absent") return `${name} is no member, and ${paths.data} is not empty`;
  return `${name} is no member yet: ${formatQuorum(reliableQuorum(after))}`;
}

/** Where a CA change stops, and what it waits for. */
function trustUnmetGoals(request: PlanRequest, after: Facts, severity: Problem["severity"]): Problem[] {
  const both = servedBothWays(request, after);
  if (both.length > 0) {
    const message = `${both.join(", ")} ${both.length === 1 ? "serves" : "serve"} clients with TLS and without`;
    const advice = adviceFor(
      request.spec,
      byHand`give every client https:// endpoints and a certificate; then run ${quorate("up", "--close-plaintext")}`,
    );
    return [{ code: "E_PLAINTEXT", member: undefined, message, severity: "degraded", ...advice }];
  }
  const { desired = [] } = request.trustAnchors ?? {};
  const others = casIn(after.trusted).filter((root) => !desired.includes(root));
  if (others.length === 0) return [];
  const change = `the change to the CA ${desired.join(" and ")}`;
  if (phaseOf(request, after) === "wait") {
    const waiting = awaitedCertificates(request);
    // Each listed client has a problem of its own.
    if (waiting.length === 0) return [];
    const message = `${change} waits for clients with certificates of ${others.join(" and ")}: ${waiting.join(", ")}`;
    const advice = adviceFor(request.spec, ...forWaiting(request, waiting));
    return [{ code: "E_CA_WAITS", member: undefined, message, severity: "degraded", ...advice }];
  }
  const late = unsettledMember(request, after);
  const message = `${change} needs every member${late === undefined ? "" : `, and waits for ${late}`}`;
  return [{ code: "E_CA_WAITS", member: late, message, severity }];
}

function forWaiting({ spec, trustAnchors }: PlanRequest, waiting: readonly string[]): Remedy[] {
  const ca = spec.tls?.ca;
  if (ca?.kind === "given" && ca.key === undefined)
    return [byHand`give each a certificate from the new CA's owner, and run ${quorate("up", "--drop-old-ca")}`];
  const issuing = withBlank(quorate("certs", "issue", "NAME", "--out", "DIRECTORY"));
  const people = waiting.filter((name) => trustAnchors?.waitingPeople?.includes(name));
  if (people.length === 0)
    return [
      byHand`give each a new one with ${issuing}, together with its ca.pem, and run ${quorate("up")} again; or go on without them with --drop-old-ca`,
    ];
  const clients = waiting.filter((name) => !people.includes(name));
  const exporting =
    people.length === 1
      ? quorate("state", "export", "--for", ...people)
      : withBlank(quorate("state", "export", "--for", "NAME"));
  return [
    byHand`give ${namesText(people)} a new export from ${exporting}`,
    ...(clients.length === 0
      ? []
      : [joined("; ", byHand`give ${namesText(clients)} a new certificate from ${issuing}, together with its ca.pem`)]),
    byHand`run ${quorate("up")} again; or go on without them with --drop-old-ca`,
  ];
}

/** Users and roles that a finished plan does not change, and why. @param severity of goals that are not reached */
function authUnmetGoals({ spec }: PlanRequest, after: Facts, severity: Problem["severity"]): Problem[] {
  const { auth } = spec;
  const is = after.auth;
  if (auth === undefined || is === undefined) return [];
  if (wouldLockOut(auth, is)) {
    const message = `quorate's client certificate makes it the user ${is.self} in etcd, and in the file this user does not have the role root`;
    const next = `give the user ${is.self} \`certificate: true\` and \`roles: [root]\` in the file`;
    return [{ code: "E_AUTH_LOCKOUT", member: undefined, message, severity, next }];
  }
  const { users, roles } = unnamed(auth, is);
  if (users.length + roles.length === 0) return [];
  const extra = [...users.map((user) => `the user ${user}`), ...roles.map((role) => `the role ${role}`)].join(", ");
  const message = `etcd has ${extra}, which the file does not name`;
  return [{ code: "E_AUTH_EXTRA", member: undefined, message, severity: "warn", limits: true }];
}
