import { byHand } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { votersIn } from "../../members/list-in-evidence.ts";
import { lastResort } from "../leader/absent.ts";
import { eventsOf, lastEvent, lastRun, spanOf } from "../log-events.ts";
import { wasCutOff } from "../peers/member-state.ts";
import { outageOf, startOf } from "./ending.ts";
import { othersOf } from "./others.ts";
import { crashLoops, failureAfterStop, isServing, lastingEnd } from "./runs.ts";
import { hasRepairs } from "../../evidence/access.ts";

/** So many stops within an hour are no maintenance. */
const fewestInLoop = 3;
const hourMs = 3_600_000;

export const stoppedBySignal: Judge = {
  id: "stopped-by-signal",
  texts: ["received signal; shutting down", "received terminated signal", "SandboxChanged"],
  cause: "etcd did not fail: its supervisor or a person has stopped it",
  remedy: "find out why in the supervisor's log; a restore does not help",
  judge: (evidence) => evidence.members.flatMap((member) => ofMember(evidence, member)),
};

function ofMember(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const stop = lastEvent(member, "stop");
  if (stop === undefined || (stop.run !== lastRun(member) && !crashLoops(member, stop))) return [];
  if (isServing(member) || lastingEnd(member) !== undefined) return [];
  // Whatever has stopped it then, it is down now because its start fails.
  if (member.data?.files?.damage !== undefined || failureAfterStop(member) !== undefined) return [];
  const { name, host } = member;
  const supervisor = host?.state === "reached" ? host.supervisor : undefined;
  const stops = eventsOf(member, "stop").filter(({ last = 0 }) => last > (stop.last ?? 0) - hourMs);
  const isLoop = stops.length >= fewestInLoop;
  // `not-running` says the same of a member that is kept stopped, and names all such members at once.
  if (evidence.access.kind === "cluster-file" && supervisor?.state === "stopped") return [];
  const said = supervisor?.log.findLast(({ text }) => /probe|sandbox|Stopping|timed out/i.test(text));
  const mayBeKubelet = supervisor === undefined || supervisor.kind === "kubelet";
  const hint = mayBeKubelet ? " (kubelet: a failed probe, or SandboxChanged when cgroup drivers differ)" : "";
  // Where more than one is missing, `quorum-lost` has the way out.
  const isNeeded =
    evidence.access.kind !== "cluster-file" && votersIn(evidence) === 2 && othersOf(evidence, member) === "no-quorum";
  const wayOut = isNeeded ? [lastResort(evidence)] : [];
  // Nothing stops it again, so a start is enough.
  const isKeptStopped = hasRepairs(evidence.access) && supervisor?.state === "stopped" && !isLoop;
  const correction = isKeptStopped ? [] : [byHand`read why in the log of what runs it${hint}; correct that`];
  return [
    {
      ...outageOf(evidence, member),
      ...spanOf(stops),
      certainty: isLoop && stop.run === lastRun(member) ? "certain" : "likely",
      what: `${name} did not fail: its supervisor or a person has stopped it${isLoop ? ` ${stops.length} times` : ""}`,
      evidence: [`log of ${name}: ${stop.text}`, ...(said === undefined ? [] : [`${supervisor?.kind}: ${said.text}`])],
      remedies: [...correction, startOf(member), ...wayOut],
      restoreIsUseless: true,
      // A probe stops a member that has no leader.
      ...(wasCutOff(member) && {
        certainty: "possible",
        test: "it had no leader then, which fails a probe",
        explains: [],
      }),
    },
  ];
}
