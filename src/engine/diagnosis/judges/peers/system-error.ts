import { byHand } from "../../../../base/errors/advice.ts";
import { reasonOf, type Reason } from "../../evidence/log/patterns/peer-failure.ts";
import type { Judge } from "../../finding.ts";
import { openLines } from "../../unused-lines.ts";
import { linesIn, spanOf } from "../log-events.ts";

type Meaning = readonly [what: string, remedy: string];

const meanings: Partial<Record<Reason | "denied", Meaning>> = {
  denied: ["may not open a file", "give that file to the user that runs etcd"],
  unresolved: [
    "dials a name that does not resolve",
    "make it resolve there; a pod or container that is down has no name",
  ],
  refused: ["dials an address at which nothing listens", "start what belongs there, or correct the address"],
  undelivered: ["dials an address to which no packet gets through", "check that address, its host, and the firewalls"],
  expired: [
    "meets a certificate that has expired, or a clock is wrong",
    "compare the clocks with the certificate's dates, and renew it",
  ],
  authority: ["meets a certificate of a CA that it does not trust", "use certificates of one CA on both sides"],
  unnamed: ["meets a certificate that lacks the address in use", "issue that certificate again with this address"],
  remote: ["has its certificate refused by the other side", "read that side's log, which has the reason"],
  plaintext: ["speaks TLS where the other side does not, or the reverse", "use one scheme on both sides"],
};

/** etcd wraps the few errors of the system and of TLS in many messages of its own. */
export const systemError: Judge = {
  id: "system-error",
  texts: ["connection refused", "no such host", "permission denied", "x509:"],
  cause: "a message that doctor does not know has an error of the system or of TLS in it",
  remedy: "correct the system or TLS error that doctor quotes",
  isLastResort: true,
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      if (evidence.verdict !== undefined) return [];
      const known = openLines(evidence, member, []).flatMap((events) => {
        const text = events.at(-1)?.text ?? "";
        const reason = /\/\S*: permission denied/.test(text) ? "denied" : reasonOf(text);
        const meaning = reason && meanings[reason];
        return meaning === undefined ? [] : [{ events, text, meaning }];
      });
      return known.slice(0, 1).map(({ events, text, meaning: [what, remedy] }) => ({
        ...spanOf(events),
        members: [],
        symptom: `${member.name} logs errors`,
        impact: "member",
        certainty: "possible",
        what: `${member.name} ${what}`,
        test: "the whole log, and those of the other members, show what this error keeps from working",
        evidence: [`log of ${member.name} (${linesIn(events)}×): ${text}`],
        remedies: [byHand`${remedy}`],
      }));
    }),
};
