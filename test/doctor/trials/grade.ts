/** Compares a diagnosis with what was really done to the cluster. */
import type { Diagnosis } from "../../../src/engine/diagnosis/diagnosis.ts";
import type { Finding } from "../../../src/engine/diagnosis/finding.ts";
import type { Truth } from "./trial.ts";

export interface Grade {
  /** wrong: a false statement. not known: none, but the true cause is not first either. */
  readonly mark: "right" | "not known" | "wrong";
  readonly why: string;
}

export function grade(diagnosis: Diagnosis, truth: Truth): Grade {
  const falsehood = falsehoodIn(diagnosis, truth);
  if (falsehood !== undefined) return { mark: "wrong", why: falsehood };
  const gap = gapIn(diagnosis, truth);
  return gap === undefined ? { mark: "right", why: "" } : { mark: "not known", why: gap };
}

function falsehoodIn({ state, findings, past }: Diagnosis, truth: Truth): string | undefined {
  const isHealthy = truth.causes.length === 0;
  if (!isHealthy && state === "healthy") return "called healthy";
  for (const finding of findings) {
    const isTrue = truth.causes.includes(finding.id);
    if (!isTrue && (isHealthy || finding.certainty === "certain")) return `named ${describe(finding)}`;
    const innocent = finding.members.filter((member) => !(truth.atFault?.includes(member) ?? true));
    if (isTrue && finding.certainty !== "possible" && innocent.length > 0) return `blamed ${innocent.join(", ")}`;
  }
  const happened = [...truth.causes, ...(truth.past ?? [])];
  const invented = past.find(({ id, certainty }) => certainty === "certain" && !happened.includes(id));
  return invented && `named as past ${describe(invented)}`;
}

function gapIn({ state, summary, findings, past, notes }: Diagnosis, truth: Truth): string | undefined {
  const missing = [
    ...lacking(truth.causes, findings),
    ...lacking(truth.past ?? [], past),
    ...lacking(truth.notes ?? [], notes),
  ];
  const [first] = findings;
  const said = first === undefined ? `${state}: ${summary}` : `first is ${describe(first)}`;
  if (missing.length > 0) return `${missing.join(", ")} not named; ${said}`;
  if (first !== undefined) return truth.causes.includes(first.id) ? undefined : said;
  return state === "healthy" || state === "no-findings" ? undefined : said;
}

const lacking = (ids: readonly string[], found: readonly Finding[]): string[] =>
  ids.filter((id) => !found.some((finding) => finding.id === id));

const describe = ({ id, certainty, what }: Finding): string => `${id} (${certainty}): ${what}`;
