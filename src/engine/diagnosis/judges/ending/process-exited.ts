/** The process has ended for a reason that has no judge of its own. Its last words are then the answer. */
import { byHand, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { fatalKinds } from "../../evidence/log/patterns/ending.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOf, eventsOfLastRun, lastEvent, spanOf } from "../log-events.ts";
import { outageOf, shortened, startOf } from "./ending.ts";
import { failureAfterStop, hasRecovered, isServing, lastingEnd } from "./runs.ts";

export const processExited: Judge = {
  id: "process-exited",
  texts: ["Main process exited, code=exited", "level=fatal", "ERROR ==>", "panic:"],
  cause: "etcd, or what runs it, has exited with an error that is not on this page; doctor quotes it",
  remedy: "correct what the line names",
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      // A start script that hides etcd's log ends with words of its own, such as those of a timeout.
      if (lastingEnd(member) !== undefined || member.data?.files?.damage !== undefined) return [];
      const fatal = withLastWords(evidence, member);
      const bare =
        fatal === undefined || fatal.isPast === true
          ? (beforeEtcd(evidence, member) ?? withoutWords(evidence, member))
          : undefined;
      return bare ?? fatal ?? [];
    }),
};

const inRun = (member: MemberEvidence, { run }: LogEvent, ...kinds: readonly string[]): LogEvent[] =>
  eventsOf(member, ...kinds).filter((event) => event.run === run);

const isExplained = (member: MemberEvidence, event: LogEvent): boolean =>
  inRun(member, event, "no-space", "too-many-files", ...fatalKinds).length > 0;

function withLastWords(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const last = lastEvent(member, "fatal");
  if (last === undefined || isExplained(member, last)) return undefined;
  const [first = last] = inRun(member, last, "fatal").filter((event) => !hasRecovered(member, event));
  const { name } = member;
  const isPast = isServing(member) || hasRecovered(member, last);
  const { details, isPanic } = first.fields;
  const before = complaintBefore(member, first);
  return {
    ...outageOf(evidence, member),
    ...spanOf([first, last]),
    ...(isPast && { isPast, symptom: `${name} did not serve` }),
    certainty: "likely",
    what: `${name} has exited with: ${shortened(first.text)}`,
    evidence: [
      `log of ${name}: ${first.text}${details === undefined ? "" : ` (${details})`}`,
      ...(before === undefined ? [] : [`before it: ${before.text}`]),
    ],
    remedies:
      isPanic === undefined
        ? [byHand`correct what that line names; keep its data as it is`, startOf(member)]
        : [
            byHand`keep its data as it is, and correct any file or setting that the panic names`,
            startOf(member),
            ...afterPanic,
          ],
  };
}

const afterPanic: readonly Remedy[] = [
  onlyIf(
    "it panics again",
    byHand`install the newest patch release of its minor version, and report the whole panic to its maintainers`,
  ),
];

const explainingMs = 2_000;

/** etcd often logs why a step has failed, and then exits with words that name only the step. */
function complaintBefore(member: MemberEvidence, fatal: LogEvent): LogEvent | undefined {
  const events = inRun(member, fatal, "warning", "error", "fatal");
  const earlier = events.slice(0, events.indexOf(fatal));
  const recent = earlier.filter(
    ({ kind, last = 0, text }) => kind !== "fatal" && text !== fatal.text && (fatal.first ?? 0) - last <= explainingMs,
  );
  return recent.findLast(({ kind }) => kind === "error") ?? recent.at(-1);
}

function beforeEtcd(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const code = isServing(member) ? undefined : failureAfterStop(member);
  if (code === undefined) return undefined;
  const { name } = member;
  return {
    ...outageOf(evidence, member),
    certainty: "likely",
    what: `the container of ${name} has ended with exit code ${code} before etcd started`,
    evidence: [`log of ${name}: it has no start of etcd after the last stop`],
    remedies: [{ kind: "read-log", member: name }, byHand`correct what its last lines name`, startOf(member)],
  };
}

/** On a host, the supervisor itself is asked. */
function lastingSign(member: MemberEvidence, kind: string): LogEvent | undefined {
  const event = lastEvent(member, kind);
  const isKnown = member.host?.state === "reached" || isServing(member);
  return event === undefined || isKnown || hasRecovered(member, event) ? undefined : event;
}

function withoutWords(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const last = lastingSign(member, "exited");
  if (last === undefined || isExplained(member, last) || inRun(member, last, "start-timeout", "stop").length > 0)
    return undefined;
  const { name } = member;
  const exit = eventsOf(member, "exited").findLast(({ fields }) => fields["status"] !== undefined) ?? last;
  const isKilled = ["9", "137"].includes(exit.fields["status"] ?? "");
  const complaint = isKilled ? undefined : inRun(member, last, "warning", "error").at(-1);
  const unsaid = isKilled
    ? "was killed: out of memory, or by its supervisor after a failed probe"
    : "has exited, and these lines do not say why";
  return {
    ...outageOf(evidence, member),
    ...spanOf([exit]),
    certainty: "possible",
    what: `${name} ${complaint === undefined ? unsaid : `has exited after: ${shortened(complaint.text)}`}`,
    test: isKilled
      ? 'look for "Killed process" in dmesg, or OOMKilled in its pod'
      : "the last lines of etcd itself, uncut, say why",
    evidence: [`log of ${name}: ${exit.text}`],
    remedies: [{ kind: "read-log", member: name }],
    explains: undefined,
  };
}

export const handlerPanic: Judge = {
  id: "handler-panic",
  texts: ["http: panic serving", "failed to find local ID in cluster members"],
  cause: "one HTTP request has failed with a panic, as /readyz does before a member has joined; etcd goes on",
  remedy: "none is needed",
  judge: ({ members }) =>
    members.flatMap((member) => {
      const events = eventsOfLastRun(member, "handler-panic");
      const last = events.at(-1);
      if (last === undefined) return [];
      const { name } = member;
      return {
        ...spanOf(events),
        members: [name],
        symptom: `the log of ${name} has a panic`,
        impact: "note",
        certainty: "likely",
        what: `a panic has failed one HTTP request at ${name}, and did not end its process`,
        evidence: [`log of ${name}: ${last.text}`],
        remedies: [onlyIf("it recurs once the member serves", byHand`report it to etcd's maintainers`)],
      };
    }),
};

export const startTimeout: Judge = {
  id: "start-timeout",
  texts: ["start operation timed out. Terminating", "Failed with result 'timeout'"],
  cause: "systemd gives up before etcd is ready, which it is only with a quorum",
  remedy: "start the members at the same time, and open their peer ports",
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const event = lastingSign(member, "start-timeout");
      if (event === undefined || lastingEnd(member) !== undefined) return [];
      const { name } = member;
      return {
        ...outageOf(evidence, member),
        ...spanOf([event]),
        certainty: "likely",
        what: `systemd has stopped ${name} before it was ready, which it is only once it reaches a quorum`,
        test: "see whether the others run, and can be reached; a large database can also take that long",
        evidence: [`log of ${name}: ${event.text}`],
        remedies: [byHand`open the peer ports, and start all members at the same time, or set TimeoutStartSec=0`],
        restoreIsUseless: true,
        explains: undefined,
      };
    }),
};
