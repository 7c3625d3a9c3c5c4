import { byHand } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding, Found, Judge } from "../../finding.ts";
import { eventsOfLastRun, isOngoing } from "../log-events.ts";
import { ratePerSecond } from "../metrics.ts";
import { someWaiting, waiting } from "./consequences.ts";
import { slowDisks } from "./disks.ts";
import { msText, percentText } from "./figures.ts";
import { lateLeader, slowLog } from "./late-leader.ts";
import { isStarved, readsOf } from "./reads.ts";
import { hostOf, slowRequestsAt } from "./roles.ts";
import { afterTransfer } from "./transfer.ts";

export const tooLittleCpu: Judge = {
  id: "too-little-cpu",
  texts: ["failed to send out heartbeat on time", "server is likely overloaded", "apply request took too long"],
  cause: "the member is late even with requests that need no disk and no peer; its host shows throttling or steal time",
  remedy: "lift its CPU limit, or move other work off its host",
  judge: (evidence) =>
    evidence.members.flatMap((member) => measured(evidence, member) ?? suspected(evidence, member) ?? []),
};

export const lacksCpu = (evidence: ClusterEvidence, member: MemberEvidence): boolean =>
  measured(evidence, member) !== undefined;

type Reason = Pick<Finding, "what" | "certainty" | "evidence" | "remedies" | "test">;

/** Only a host that was read tells whether there is a limit. */
function anyRemedy(member: MemberEvidence): Remedy {
  const { name } = member;
  const limits = hostOf(member)?.limits;
  if (limits === undefined)
    return byHand`move other work off the host of ${name}, and lift its CPU limit if it has one`;
  return limits.cpuCores === undefined
    ? byHand`move other work off the host of ${name}, or give it more cores`
    : byHand`lift the CPU limit of ${name}, or move other work off its host`;
}

function measured(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const reads = readsOf(member);
  const onHost = reasonOnHost(member);
  if (!isStarved(evidence, member) && (onHost === undefined || !isHarmed(evidence, member, onHost))) return undefined;
  const reason = onHost ?? reasonInMetrics(member);
  const late = reads && `${member.name} needs ${msText(reads.delayMs)} for requests without disk or peers`;
  return {
    ...reason,
    members: [member.name],
    symptom: slowRequestsAt(member),
    impact: reads === undefined && isAwaited(member) ? "member" : "slow",
    evidence: [...reason.evidence, ...(late === undefined ? [] : [late])],
    remedies: afterTransfer(evidence, member, reason.remedies),
    prevent: "reserve CPU for etcd, and set no limit",
    restoreIsUseless: true,
    explains: [...waiting, { id: "process-paused", members: [member.name] }],
  };
}

/** A busy host is no fault while etcd keeps up. */
function isHarmed(evidence: ClusterEvidence, member: MemberEvidence, { certainty }: Reason): boolean {
  const reads = readsOf(member);
  if (reads === undefined) {
    const isLate = certainty === "certain" && hasSlowRead(member);
    const isTooSlow = isAwaited(member) && (certainty === "certain" || !isStarting(evidence, member));
    return isLate || isTooSlow || lateLeader(evidence, member)?.isPast === false;
  }
  if (certainty === "certain") return reads.usualMs >= 40 || (reads.raft?.medianMs ?? 0) >= 100;
  return reads.delayMs >= 250 && reads.count >= 3;
}

/** It is too slow to be measured. */
const isAwaited = ({ api }: MemberEvidence): boolean => api?.state === "silent" && api.kind === "deadline";

/**
 * Until it has reached a quorum, a member is unavailable, however much CPU it has. Of a long log, the start and the end
 * are read, and "ready" may lie between them. So only a line of the last seconds counts.
 */
function isStarting(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  const last = eventsOfLastRun(member, "start", "publish-failed", "ready").at(-1);
  return last !== undefined && last.kind !== "ready" && isOngoing(evidence, member, last);
}

/** The one read of the verdict, which has more time than the timed ones. */
function hasSlowRead({ api }: MemberEvidence): boolean {
  const read = api?.state === "serving" ? api.read : undefined;
  return read !== undefined && ("error" in read || read.tookMs >= 250);
}

function reasonOnHost(member: MemberEvidence): Reason | undefined {
  const { name } = member;
  const host = hostOf(member);
  if (host?.process.state !== "running") return undefined;
  const { throttled = 0, cpuCores } = host.limits ?? {};
  if (throttled >= 0.5 && cpuCores !== undefined) {
    return {
      what: `${name} is throttled: it may use ${Number(cpuCores.toFixed(2))} cores`,
      certainty: "certain",
      evidence: [`its control group was throttled in ${percentText(throttled)} of the periods`],
      remedies: [{ kind: "raise-cpu", member: name, limitCores: cpuCores }],
    };
  }
  const steal = host.cpu?.steal ?? 0;
  if (steal >= 0.25) {
    return {
      what: `the hypervisor of ${name} gives its CPUs to other machines`,
      certainty: "likely",
      evidence: [`steal time is ${percentText(steal)}`],
      remedies: [byHand`give the virtual machine of ${name} CPUs of its own`],
    };
  }
  const { cpuWaited = 0 } = host.process;
  if (cpuWaited < 0.5) return undefined;
  return {
    what: `${name} waits for the CPUs of its host`,
    certainty: "likely",
    evidence: [`its threads waited ${msText(1000 * cpuWaited)} a second for a core`],
    remedies: [byHand`move other work off the host of ${name}, or give it more cores`],
  };
}

function reasonInMetrics(member: MemberEvidence): Reason {
  const { name, metrics } = member;
  const used = ratePerSecond(metrics, "process_cpu_seconds_total");
  return {
    what: `${name} may have too little CPU`,
    certainty: "possible",
    evidence: used === undefined ? [] : [`it gets ${percentText(used)} of a core`],
    remedies: [anyRemedy(member)],
    test:
      hostOf(member) === undefined
        ? "run doctor with its host (--ssh): look for throttling and steal time; else the way to it loses packets"
        : "watch the load of its host while it is slow; if that is low, the way to it loses packets",
  };
}

function suspected(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const suspicion = lateLeader(evidence, member) ?? slowLog(evidence, member);
  if (suspicion === undefined || slowDisks(evidence).some((disk) => disk.member === member)) return undefined;
  const { name } = member;
  return {
    ...suspicion,
    what: `${name} may have too little CPU`,
    remedies: [anyRemedy(member)],
    explains: someWaiting,
  };
}
