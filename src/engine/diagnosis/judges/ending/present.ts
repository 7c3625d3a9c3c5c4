/**
 * A line tells why the last start failed. Whether that still holds is for the present state to show: it stays certain
 * only while the supervisor retries, or the host still shows its cause.
 */
import { byHand } from "../../../../base/errors/advice.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { eventsOfLastRun } from "../log-events.ts";
import { isGivenUp, startAgain } from "./cleared.ts";
import type { Ended, Ending, Reason } from "./ending.ts";
import { isAbsent } from "./runs.ts";

/** A process may write to its files for a moment after its last line. */
const closingMs = 1_000;

/** Nothing starts it again, so its last line may be of any age. */
function isLeftAlone(member: MemberEvidence): boolean {
  const { host } = member;
  return host?.state === "reached" && isAbsent(member) && (isGivenUp(host) || host.supervisor?.state === "stopped");
}

/** By its host's clock; undefined when the log's times cannot be compared with that. */
function endOfProcess(member: MemberEvidence): number | undefined {
  const { log } = member;
  if (log?.to === undefined || log.lacksZone) return undefined;
  return eventsOfLastRun(member, "exited").at(-1)?.last ?? log.to + closingMs;
}

type Change = { readonly state: "changed"; readonly path: string } | { readonly state: "unchanged" | "unknown" };

function changeSinceEnd(member: MemberEvidence, isInData: boolean): Change {
  const changes = member.host?.state === "reached" ? member.host.changes : undefined;
  const end = endOfProcess(member);
  if (changes === undefined || end === undefined || !isLeftAlone(member)) return { state: "unknown" };
  const relevant = isInData ? [changes.data] : [changes.settings, changes.data];
  const path = relevant.find((change) => change !== undefined && change.at > end)?.path;
  if (path !== undefined) return { state: "changed", path };
  // Not every file that a setting may come from is known.
  return { state: isInData && changes.data !== undefined ? "unchanged" : "unknown" };
}

/** @returns the evidence that the cause in its last line may have been removed */
function signOfRemoval({ liesIn }: Pick<Ending, "liesIn">, member: MemberEvidence, change: Change): string | undefined {
  const { name, data, host } = member;
  if (liesIn !== undefined && (data?.content !== "member" || data.files?.damage !== undefined)) return undefined;
  if (change.state === "changed") return `host of ${name}: ${change.path} has changed since`;
  // etcd may find damage that quorate does not. So a start that has failed on these very files counts more.
  const isUntried = host?.state !== "reached" || host.supervisor?.state === "stopped";
  const areSound = liesIn === "damage" && data?.files !== undefined;
  return areSound && isUntried && change.state === "unknown" ? `files of ${name}: no damage is found now` : undefined;
}

/** Whether the data on which the member has ended may have been put right since. */
export const mayBeMended = (member: MemberEvidence, liesIn: NonNullable<Ending["liesIn"]>): boolean =>
  signOfRemoval({ liesIn }, member, changeSinceEnd(member, true)) !== undefined;

/** @param reason what the member's last line says, where its files do not show the same */
export function inThePresent(ending: Pick<Ending, "liesIn">, { member, start }: Ended, reason: Reason): Reason {
  if (reason.isOfPresent === true) return reason;
  const change = changeSinceEnd(member, ending.liesIn !== undefined);
  const sign = signOfRemoval(ending, member, change);
  if (sign !== undefined)
    return {
      clause: reason.clause,
      what: `${member.name} does not run, and what made it exit may have been put right (${reason.clause})`,
      certainty: "likely",
      quote: reason.quote,
      signs: [sign],
      remedies: startAgain(start, byHand`run doctor again`),
    };
  if (!isLeftAlone(member) || change.state === "unchanged" || (reason.certainty ?? "certain") !== "certain")
    return reason;
  return { ...reason, certainty: "likely" };
}
