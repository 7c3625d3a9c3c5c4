/** Counts the saved outcomes of trials. */
import { diagnose } from "../../../src/engine/diagnosis/diagnose.ts";
import { everyJudge } from "../../../src/engine/diagnosis/judges/every-judge.ts";
import { readBundle } from "../../../src/jobs/doctor/bundle.ts";
import { grade } from "./grade.ts";
import { bundlePath, savedOutcomes, type Outcome } from "./outcomes.ts";
import { record } from "./recordings.ts";

const leastShareRight = 0.9;

async function replayed(outcome: Outcome): Promise<Outcome> {
  const looks = outcome.looks.map(async ({ name }) => {
    const evidence = await readBundle(bundlePath(outcome.trial, outcome.version, name));
    return { name, ...grade(diagnose(evidence), outcome.truth) };
  });
  return Promise.all(looks).then(
    (judged) => ({ ...outcome, looks: judged }),
    (error: unknown) => ({ ...outcome, looks: [], error: String(error) }),
  );
}

const markOf = ({ looks }: Outcome): string =>
  looks.some(({ mark }) => mark === "wrong") ? "wrong" : (looks[0]?.mark ?? "not run");

export interface Reporting {
  /** Today's judges first judge the saved evidence again. */
  readonly replays: boolean;
  /** The evidence of the trials that were right replaces that in test/doctor/recorded. */
  readonly records: boolean;
  /** Every look that was not right is listed, and not only the one that counts. */
  readonly listsEveryLook: boolean;
}

/** @returns whether the outcomes meet the goal */
export async function report({ replays, records, listsEveryLook }: Reporting): Promise<boolean> {
  const saved = savedOutcomes();
  const outcomes = replays ? await Promise.all(saved.map(replayed)) : saved;
  for (const { trial, version, looks, error } of outcomes) {
    for (const [index, { name, mark, why }] of looks.entries()) {
      const isListed = mark === "wrong" || (mark !== "right" && (index === 0 || listsEveryLook));
      if (isListed) console.log(`${mark}: ${trial}, on ${version} (${name}): ${why}`);
    }
    if (error !== undefined) console.log(`failed: ${trial}, on ${version}: ${error.split("\n")[0]}`);
  }

  if (records) {
    // One version is enough for each trial.
    const byTrial = new Map(outcomes.filter((one) => markOf(one) === "right").map((one) => [one.trial, one]));
    for (const outcome of byTrial.values()) record(outcome);
  }

  const count = (mark: string): number => outcomes.filter((outcome) => markOf(outcome) === mark).length;
  const shown = new Set(
    outcomes
      .filter((outcome) => markOf(outcome) === "right")
      .flatMap(({ truth }) => [...truth.causes, ...(truth.past ?? []), ...(truth.notes ?? [])]),
  );
  const unshown = everyJudge.map(({ id }) => id).filter((id) => !shown.has(id));
  if (unshown.length > 0) console.log(`causes without a right trial: ${unshown.join(", ")}`);
  const repaired = outcomes.filter((outcome) => outcome.repaired === true).length;
  const failed = outcomes.filter(({ error }) => error !== undefined).length;
  console.log(`${outcomes.length} cases of ${shown.size} causes; ${repaired} repaired by the advice, ${failed} failed`);
  console.log(`${count("right")} right, ${count("not known")} not known, ${count("wrong")} wrong`);
  const isMet = count("right") >= leastShareRight * outcomes.length && count("wrong") === 0 && failed === 0;
  return isMet && outcomes.length > 0;
}
