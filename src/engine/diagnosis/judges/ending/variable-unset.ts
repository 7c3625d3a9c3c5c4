/** The member's settings refer to a variable that only the shell of their author had. */
import { byHand, namesText } from "../../../../base/errors/advice.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { variablesIn } from "../../evidence/log/patterns/unit.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOfLastRun, lastEvent, lastRun, spanOf } from "../log-events.ts";
import { outageOf, shortened, startOf } from "./ending.ts";
import { hasRecovered, isServing, lastingEnd } from "./runs.ts";

interface Sign extends Pick<Found, "what" | "certainty" | "test"> {
  readonly event: LogEvent;
}

const namesIn = ({ fields }: LogEvent): string => namesText(fields["variables"]?.split(" ") ?? []);

function inLastWords({ name }: MemberEvidence, event: LogEvent): Sign | undefined {
  if (event.kind !== "invalid-flag") return undefined;
  const [variable] = variablesIn(event.text);
  if (variable !== undefined)
    return { event, certainty: "likely", what: `${name} got the variable ${variable} in place of its value` };
  if (!/https?:\/\/:\d/.test(event.text)) return undefined;
  return { event, certainty: "likely", what: `a URL of ${name} has no host, as when a variable in it is not set` };
}

/** What systemd says about variables counts only where etcd has exited, and gives no reason of its own. */
function bySystemd(member: MemberEvidence): Sign | undefined {
  const exit = eventsOfLastRun(member, "exited").at(-1);
  if (exit === undefined || hasRecovered(member, exit)) return undefined;
  const ownWords = eventsOfLastRun(member, "fatal", "error", "ready", "publish-failed", "start-timeout", "no-space");
  if (ownWords.length > 0) return undefined;
  const unit = `the unit of ${member.name}`;
  const unset = lastEvent(member, "variable-unset");
  // systemd's line comes before the first line of the process.
  if (unset !== undefined && unset.run >= lastRun(member) - 1)
    return { event: unset, certainty: "likely", what: `${unit} uses ${namesIn(unset)}, which it does not set` };
  const used = lastEvent(member, "variable-used");
  if (used === undefined) return undefined;
  return {
    event: used,
    certainty: "possible",
    what: `${unit} uses ${namesIn(used)}, which may not be set: systemd does not have the variables of a shell`,
    test: "look for them under Environment= and in the EnvironmentFile; if they are there, etcd's own lines in the journal say why it exits",
  };
}

export const variableUnset: Judge = {
  id: "variable-unset",
  texts: ["Referenced but unset environment variable", "expected IP in URL for binding (https://:2380)"],
  cause: "the unit or the settings use a variable that is not set there, or that nothing replaces",
  remedy: "write the value in its place",
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const end = lastingEnd(member);
      const sign = end === undefined ? bySystemd(member) : inLastWords(member, end);
      if (sign === undefined || isServing(member)) return [];
      const { event, ...reason } = sign;
      const outage = outageOf(evidence, member);
      const { members } = outage;
      const ofOutage = reason.certainty === "possible" ? [] : (outage.explains ?? []);
      return [
        {
          ...outage,
          ...reason,
          ...spanOf([event]),
          evidence: [`log of ${member.name}: ${shortened(event.text)}`],
          remedies: [byHand`write the values in place of the variables; for a unit, reload systemd`, startOf(member)],
          explains: [...ofOutage, { id: "invalid-flag", members }, { id: "process-exited", members }],
        },
      ];
    }),
};
