/** SELinux refuses with the same error as a wrong mode, so only its own log tells the two apart. */
import { byHand, command } from "../../../../base/errors/advice.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { TimedLine } from "../../evidence/host-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { isDenialOfEtcd } from "../../evidence/log/patterns/supervisors.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOf, lastEvent, spanOf } from "../log-events.ts";
import { outageOf, startOf } from "./ending.ts";
import { hasRecovered, isServing, lastingEnd } from "./runs.ts";

/** The denial and the error that it causes come together, but the kernel's times are converted. */
const togetherMs = 60_000;

const refusals: readonly string[] = ["permission-denied", "not-executed"];

export const selinuxDenied: Judge = {
  id: "selinux-denied",
  texts: ["avc:  denied"],
  cause: "etcd was refused a file, a port or its start, and SELinux has logged a denial for it at that time",
  remedy: "correct the label that the denial names, and start the member",
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const refusal = refusalOf(member);
      const denial = refusal && denialsOf(member).findLast(({ at }) => isNear(at, refusal.last));
      if (refusal === undefined || denial === undefined) return [];
      const { name } = member;
      const outage = outageOf(evidence, member);
      const effects = [...refusals, "process-exited", "process-failed"].map((id) => ({ id, members: [name] }));
      const search = command("ausearch", "-m", "avc", "-ts", "today");
      return [
        {
          ...outage,
          ...spanOf([refusal]),
          certainty: "likely",
          what: `SELinux denies ${name} an access that it needs`,
          evidence: [`host of ${name}: ${denial.text.replace(/^.*?avc: +/, "")}`, `log of ${name}: ${refusal.text}`],
          remedies: [
            byHand`on its host, list the denials with ${search}, and correct the label of what they name (for a file, with restorecon)`,
            startOf(member),
          ],
          restoreIsUseless: true,
          explains: [...(outage.explains ?? []), ...effects],
        },
      ];
    }),
};

/** The line with which the member has ended, if that says that something was not allowed. */
function refusalOf(member: MemberEvidence): LogEvent | undefined {
  if (isServing(member)) return undefined;
  const end = lastingEnd(member);
  if (end !== undefined) return refusals.includes(end.kind) ? end : undefined;
  const fatal = lastEvent(member, "fatal");
  return fatal?.text.includes("permission denied") === true && !hasRecovered(member, fatal) ? fatal : undefined;
}

function denialsOf(member: MemberEvidence): TimedLine[] {
  const { host } = member;
  const onHost = host?.state === "reached" ? [...(host.kernelLog ?? []), ...(host.denials ?? [])] : [];
  const inLog = eventsOf(member, "selinux-denied").map(({ last, text }) => ({ at: last, text }));
  return [...inLog, ...onHost.filter(({ text }) => isDenialOfEtcd(text))];
}

/** A line of the audit log in a pasted excerpt has no time that is read. */
const isNear = (at: number | undefined, other: number | undefined): boolean =>
  at === undefined || other === undefined || Math.abs(at - other) <= togetherMs;
