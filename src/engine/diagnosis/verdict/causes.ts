/** The findings that a verdict names. They come from the same judges as doctor's, on less evidence. Pure. */
import type { Cause } from "../../observe/verdict.ts";
import type { ClusterEvidence } from "../evidence/cluster-evidence.ts";
import { fatalKinds } from "../evidence/log/patterns/ending.ts";
import { evidenceOf, type Observed } from "../evidence/of-observation.ts";
import type { Finding, Judge } from "../finding.ts";
import { everyJudge } from "../judges/every-judge.ts";
import { isSilent, namesIn } from "../judges/of-observed.ts";
import { findingsIn, isOutage, withoutConsequences } from "../rank.ts";

/** Why members cannot be asked, or cannot reach each other. */
const ofConnections = [
  "disk-hangs",
  "no-client-certificate",
  "ssh-login",
  "ca-expired",
  "certificate-expired",
  "client-certificate",
  "login-refused",
  "login-slow",
  "certificate-refused",
  "source-address",
  "proxy",
  "peer-unreachable",
  "wrong-port",
  "wrong-scheme",
  "no-route",
  "packets-dropped",
  "no-answer",
];

/** These come with a plain start as their remedy, which is right only where nothing else is known. */
const ofStops = ["manifest-stopped", "stopped-on-request", "not-running"];

/**
 * The causes for which an observation is enough, in the order in which to resolve them. Programs test for these IDs,
 * so a general one, such as "process-failed", stays where doctor has a finer one.
 */
const inOrder = [
  ...ofConnections,
  // quorate refuses to change a node that has one of these three.
  "second-manifest",
  "data-in-container",
  "kubelet-stopped",
  "unfinished-restore",
  "unfinished-recovery",
  "unfinished-move",
  "old-members",
  "data-replaced",
  "data-misplaced",
  "founded-anew",
  "stale-member",
  "node-left",
  "manifest-missing",
  "manifest-invalid",
  "wrong-peer-url",
  "shared-member-id",
  "revisions-differ",
  "log-behind-database",
  "data-missing",
  "process-failed",
  ...ofStops,
  "host-unreachable",
  "tls-file-unusable",
  "login-needs-quorum",
  "api-server-not-ready",
  "learner-not-promoted",
];

export function causesIn(evidence: ClusterEvidence, judges: readonly Judge[] = everyJudge): Cause[] {
  const found = findingsIn(evidence, judges).filter(({ isPast, certainty }) => !isPast && certainty !== "possible");
  const named = found.filter(({ id }) => inOrder.includes(id));
  const told = named.filter(({ id }) => !ofStops.includes(id)).flatMap(({ members }) => members);
  const open = namesIn(evidence.members.filter(isSilent)).filter((name) => !told.includes(name));
  // Any other judge has a say where it is certain why members do not answer, and nothing above tells.
  const held = named.filter(({ id }) => id === "manifest-stopped").flatMap(({ members }) => members);
  // A repair has stopped such a member, so what ended it before is likely to do so again.
  const endedBeforeRepair = ({ id, members }: Finding): boolean =>
    fatalKinds.includes(id) && members.every((name) => held.includes(name));
  // A full disk also keeps the log from saying so, and is then only likely.
  const isNews = (finding: Finding): boolean =>
    (finding.certainty === "certain" || endedBeforeRepair(finding) || finding.id === "disk-full") &&
    isOutage(finding) &&
    finding.members.length > 0 &&
    finding.members.every((name) => open.includes(name));
  const others = found.filter((finding) => !named.includes(finding) && isNews(finding));
  return withoutConsequences([...named, ...others], judges)
    .toSorted((a, b) => placeOf(a) - placeOf(b))
    .map(causeOf);
}

const placeOf = ({ id }: Finding): number => inOrder.indexOf(inOrder.includes(id) ? id : "process-failed");

function causeOf({ id, members, what, evidence, next, remedies, steps, commands, onlyQuorate }: Finding): Cause {
  return { id, members, what, evidence, next, remedies, steps, commands, ...(onlyQuorate && { onlyQuorate }) };
}

/** With a cluster file, without the members that do not run: for a command that stops and starts members itself. */
export function findConnectionCauses(observed: Observed): Cause[] {
  const evidence = evidenceOf(observed);
  const wanted = evidence.access.kind === "cluster-file" ? ofConnections : inOrder;
  return causesIn(
    evidence,
    everyJudge.filter(({ id }) => wanted.includes(id)),
  );
}
