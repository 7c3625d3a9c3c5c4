/** The diagnosis in a report: the causes first, then what is over, and what was not seen. */
import { html } from "hono/html";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { Finding } from "../../engine/diagnosis/finding.ts";
import { card, facts, lines, message, table, timeText, type Content, type Markup } from "./markup.ts";

const signs = { good: "✓", warn: "▲", bad: "✕", dim: "○" } as const;

function toneOf({ state, findings }: Diagnosis): keyof typeof signs {
  if (state === "healthy") return "good";
  if (state === "no-findings" || state === "not-examined") return "dim";
  return findings.some(({ impact }) => impact === "down") ? "bad" : "warn";
}

export function answer(diagnosis: Diagnosis): Markup {
  const { summary, findings, obstacles, unexplained, next, cautions = [] } = diagnosis;
  const tone = toneOf(diagnosis);
  const open = facts({
    Unexplained: unexplained.length > 0 ? lines(unexplained) : undefined,
    Next: next && message(next),
  });
  return html`<section class="notice ${tone}">
    <h2>
      <span class="${tone}" aria-hidden="true">${signs[tone]}</span>
      ${summary}
    </h2>
    ${cautions.map(({ doNot, why }) => facts({ "Do not": html`<b>${doNot}</b>: ${why}` }))}
    ${[...findings, ...obstacles].map((one) => findingFacts(one, summary))}
    ${(unexplained.length > 0 || next !== undefined) && open}
  </section>`;
}

function findingFacts(finding: Finding, heading?: string): Markup {
  const { what, certainty, symptom, evidence, test, next, prevent, restoreIsUseless, isPast } = finding;
  return facts({
    Cause: html`<b>${message(what)}</b> <span class="tag">${certainty}</span>`,
    Symptom: symptom === heading ? undefined : symptom,
    When: periodOf(finding),
    Evidence: evidence.length > 0 ? lines(evidence) : undefined,
    "To tell": test && message(test),
    Next: isPast ? undefined : html`${message(next)}${restoreIsUseless && lines(["A restore would not help."])}`,
    Prevent: prevent && message(prevent),
  });
}

function periodOf({ since, until, isPast }: Finding): string | undefined {
  if (since === undefined) return undefined;
  if (isPast && timeText(until ?? since) === timeText(since)) return timeText(since);
  return isPast && until !== undefined ? `${timeText(since)} to ${timeText(until)}` : `since ${timeText(since)}`;
}

export const findingsCard = (title: string, findings: readonly Finding[]): Content =>
  findings.length === 0 ? undefined : card(title, ...findings.map((one) => findingFacts(one)));

export function notSeenCard({ notSeen }: Diagnosis): Content {
  if (notSeen.length === 0) return undefined;
  return card(
    "Not seen",
    table(notSeen, {
      Source: ({ kind, of }) => (of === undefined ? kind : `${kind} of ${of}`),
      State: ({ state }) => (state === "read" ? "read in part" : state),
      Why: ({ why }) => why && message(why),
    }),
  );
}
