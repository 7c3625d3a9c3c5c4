/** systemd refuses the member's unit, or reads it in another way than its author meant. */
import { byHand, command, onlyIf } from "../../../../base/errors/advice.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { UnitFault } from "../../evidence/log/patterns/unit.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOf, isFollowedBy, spanOf } from "../log-events.ts";
import { outageOf, shortened, startOf } from "./ending.ts";
import { hasRecovered, isServing, lastingEnd } from "./runs.ts";

/** The earlier ones tell more. */
const faults: Readonly<Record<UnitFault, readonly [what: string, remedy: string]>> = {
  continuation: [
    "has broken continuation lines, so etcd does not get its flags",
    "end every line of the command but the last with exactly one backslash, with nothing after it",
  ],
  "second-start": ["has a second ExecStart", "put an empty ExecStart= before the one in the drop-in"],
  masked: ["is masked", "unmask the unit, unless it was masked on purpose"],
  refused: ["has a setting that systemd refuses", "correct the line of the unit that systemd names in the journal"],
  ignored: ["has a line that systemd ignores", "correct the line that systemd names"],
};

/** A doubled backslash, or one with a space after it, reaches etcd as an argument. */
const strayArgument = /["'][\\ ]+["'] is not a valid flag/;

function signOf(member: MemberEvidence): { readonly fault: UnitFault; readonly event: LogEvent } | undefined {
  const end = lastingEnd(member);
  if (end !== undefined && strayArgument.test(end.text)) return { fault: "continuation", event: end };
  const lasting = eventsOf(member, "unit-broken").filter((event) => !hasRecovered(member, event));
  for (const fault of Object.keys(faults) as UnitFault[]) {
    const event = lasting.findLast(({ fields }) => fields["fault"] === fault);
    if (event === undefined) continue;
    const preventsStart = fault !== "continuation" && fault !== "ignored";
    if (!preventsStart || !isFollowedBy(member, event, "start", "fatal")) return { fault, event };
  }
  return undefined;
}

export const unitBroken: Judge = {
  id: "unit-broken",
  texts: ["Unknown lvalue", "Unknown key name", "Missing '='", "has a bad unit file setting"],
  cause: "systemd refuses the unit or ignores lines of it, as when it was pasted with doubled backslashes",
  remedy: "correct the unit, and reload systemd",
  judge: (evidence) =>
    evidence.members.flatMap((member): Found[] => {
      const sign = isServing(member) ? undefined : signOf(member);
      if (sign === undefined) return [];
      const { fault, event } = sign;
      const [what, remedy] = faults[fault];
      const outage = outageOf(evidence, member);
      // The unit may have been corrected before a later start, which then has a reason of its own to fail.
      const isLastWord = event.kind === "invalid-flag";
      const isOpen = fault === "ignored" || (!isLastWord && isFollowedBy(member, event, "start", "fatal"));
      const reload = byHand`on its host, as root, run ${command("systemctl", "daemon-reload")}`;
      const effect = { id: isLastWord ? "invalid-flag" : "process-exited", members: outage.members };
      return [
        {
          ...outage,
          ...spanOf([event]),
          certainty: isOpen ? "possible" : "likely",
          what: `the ${isLastWord ? "command line" : "unit"} of ${member.name} ${what}`,
          test: isOpen ? "`systemd-analyze verify FILE` shows whether the unit still has that line" : undefined,
          evidence: [`log of ${member.name}: ${shortened(event.text)}`],
          remedies: [byHand`${remedy}`, isLastWord ? onlyIf("systemd runs it", reload) : reload, startOf(member)],
          explains: isOpen ? undefined : [...(outage.explains ?? []), effect],
        },
      ];
    }),
};
