/** Reads quorate's advice as a person who can look at the hosts that it names, and at no other. Pure. */
import { holds, stepsOf, stepsThatApply, type Conditions } from "../../harness/advice/steps.ts";
import { mentions, reportsIn, textOf, weightyReports, type Answer, type Report } from "./answer.ts";
import type { Sickness } from "./sickness.ts";

/** A sick host, with the words by which a report may name it. */
export interface Patient {
  readonly kind: Sickness["kind"];
  readonly names: readonly string[];
  readonly isCurable: boolean;
}

export interface Advice<Named extends Patient> {
  /** The operator cures these, or names their successors. */
  readonly named: readonly Named[];
  /** The clients that are to get new certificates. */
  readonly clients: readonly string[];
  /** Each without the word `quorate`. */
  readonly commands: readonly (readonly string[])[];
  /** What to run if the commands fail. */
  readonly fallback: readonly string[] | undefined;
  /** The manual steps that the operator cannot take. */
  readonly unknown: readonly string[];
}

/** The words with which a report shows that it means this sickness, and not just its host. */
const signs: Readonly<Record<Sickness["kind"], RegExp>> = {
  full: /\b(space|room|full|free)\b|E_NO_SPACE/i,
  low: /\b(space|room|full|free)\b|E_NO_SPACE/i,
  "read-only": /read.only|not writable|cannot be written/i,
  hung: /\bhangs\b|E_DISK_HANGS/,
  off: /unreachable|be reached|not reached|not answer|E_SSH_/i,
  "drop-in": /drop.in/i,
};

/** Manual steps that ask for nothing more than what the operator does anyway: to look, to wait, and to go on. */
const harmless: readonly RegExp[] = [
  /^(check|read|see|look|compare|make sure|wait|find out|examine|ask)\b/i,
  /\bsame command\b|\bcommand again\b|\brun it again\b/i,
  /^nothing\b/i,
];

/** Manual steps that bring a host or a member back. The operator does that for one that only reboots, by waiting. */
const bringsBack = /\b(bring|switch|start)\b.*\b(back|on|host)\b|\bhost\b.*\b(is up|reachable)\b/i;

/** Commands that only show something. After them, the operator asks doctor. */
const looks = new Set(["status", "logs", "log", "doctor", "health", "plan", "explain", "advise"]);

const conditionsOf = (isLost: boolean): Conditions => [
  [/\bnot (gone|lost)\b|\bcan (come|be brought) back\b/, !isLost],
  [/\b(data|it) is (gone|lost)\b|data is right\b|^quorate (issues|has created)/, true],
  [/\bgone\b|for good|destroyed|will (not|never) (return|come back)|\blost\b|cannot be (mended|repaired)/, isLost],
  [/^that is impossible$/, true],
  [/^it is still wanted$|^it does not run$|^the host is rebooting\b/, true],
];

/** @param clients the names of all clients that may need a certificate */
export function adviceIn<Named extends Patient>(
  answer: Answer,
  patients: readonly Named[],
  clients: readonly string[],
): Advice<Named> {
  const wholeText = (report: Report): string => [textOf(report), ...stepsOf(report).map(({ text }) => text)].join("\n");
  const isNamedIn = (report: Report, { kind, names }: Patient): boolean =>
    signs[kind].test(wholeText(report)) && names.some((name) => mentions(wholeText(report), name));
  const all = answer.documents.flatMap(reportsIn);
  const named = patients.filter((patient) => all.some((report) => isNamedIn(report, patient)));
  const waits = all.filter(({ code }) => code === "E_CA_WAITS");
  const awaited = clients.filter((name) => waits.some((report) => mentions(textOf(report), name)));

  const commands: (readonly string[])[] = [];
  const fallbacks: (readonly string[])[] = [];
  const unknown: string[] = [];
  for (const report of weightyReports(answer)) {
    const own = named.filter((patient) => isNamedIn(report, patient));
    const isLost = patients.some(
      ({ names, isCurable }) => !isCurable && names.some((name) => mentions(wholeText(report), name)),
    );
    if (report.code === "E_CA_WAITS" && awaited.length > 0) {
      commands.push(["up"]);
      continue;
    }
    for (const step of stepsThatApply(stepsOf(report), (condition) => holds(condition, conditionsOf(isLost)))) {
      const ofQuorate = step.commands.filter(([program]) => program === "quorate").map((words) => words.slice(1));
      const [change] = ofQuorate.filter(([verb = ""]) => !looks.has(verb));
      // The operator consents to every plan, and so has no use for a dry run.
      const real = change?.filter((word) => word !== "--dry-run");
      if (real !== undefined) (step.if === "that is impossible" ? fallbacks : commands).push(real);
      const isUnderstood =
        ofQuorate.length > 0 || own.length > 0 || [...harmless, bringsBack].some((one) => one.test(step.text));
      if (!isUnderstood) unknown.push(`"${step.text}" (${textOf(report)})`);
    }
  }
  const distinct = [...new Map(commands.map((words) => [words.join(" "), words])).values()];
  return { named, clients: awaited, commands: distinct, fallback: fallbacks[0], unknown };
}
