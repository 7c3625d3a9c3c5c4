/** Makes a test of each trial and line of etcd. */
import { rmSync } from "node:fs";
import { expect, test } from "vitest";
import type { Diagnosis } from "../../../src/engine/diagnosis/diagnosis.ts";
import { until } from "../../lab/execute.ts";
import { explores, oneOf } from "../../support/matrix.ts";
import { grade } from "./grade.ts";
import { bundlePath, saveOutcome, type Look, type Outcome } from "./outcomes.ts";
import { quoted, runAdvice } from "./shell.ts";
import type { Line, Scene, Trial, Truth } from "./trial.ts";

const versions: Readonly<Record<Line, string>> = { "3.4": "3.4.23", "3.5": "3.5.30", "3.6": "3.6.16" };

/** The fixed sets run each trial on one of its versions, and the next trial on the next one. */
export function runTrials(trials: readonly Trial[]): void {
  const cells = trials.flatMap((trial, index) => {
    if (trial.isRepeat === true && !explores) return [];
    const lines = trial.lines ?? (["3.5", "3.6"] as const);
    return oneOf(lines[index % lines.length]!, lines).map((line) => ({ trial, version: versions[line] }));
  });
  for (const { trial, version } of cells) {
    test(`${trial.name}, on ${version}`, { tags: trial.tags ?? [] }, async () => {
      const outcome = await outcomeOf(trial, version);
      saveOutcome(outcome);
      expect(outcome.error).toBeUndefined();
      expect(outcome.looks.filter(({ mark }) => mark === "wrong")).toEqual([]);
      expect(outcome.looks[0]).toMatchObject({ mark: "right", why: "" });
    });
  }
}

async function outcomeOf(trial: Trial, version: string): Promise<Outcome> {
  const cleanUps: (() => unknown)[] = [];
  const looks: Look[] = [];
  let truth: Truth = { causes: trial.causes, past: trial.past ?? [], notes: trial.notes ?? [] };
  try {
    const scene = await trial.stage({ version, atEnd: (clean) => void cleanUps.unshift(clean) });
    truth = { ...truth, atFault: scene.atFault };
    const diagnoses: Diagnosis[] = [];
    for (const [name, args] of Object.entries(scene.looks)) {
      const diagnosis = await ask(scene, args, bundlePath(trial.name, version, name));
      diagnoses.push(diagnosis);
      looks.push({ name, ...grade(diagnosis, truth) });
    }
    const [counted] = diagnoses;
    const isRepairable = counted !== undefined && looks[0]?.mark === "right" && trial.causes.length > 0;
    if (isRepairable) await repair(scene, counted, trial.causes);
    return { trial: trial.name, version, truth, looks, repaired: isRepairable || undefined };
  } catch (error) {
    return { trial: trial.name, version, truth, looks, error: String(error) };
  } finally {
    for (const clean of cleanUps) await clean();
  }
}

async function ask(scene: Scene, args: readonly string[], bundle: string): Promise<Diagnosis> {
  rmSync(bundle, { force: true });
  const ended = await scene.shell(`quorate doctor --json ${[...args, "--bundle", bundle].map(quoted).join(" ")}`);
  const answer = JSON.parse(ended.stdout || "{}") as { diagnosis?: Diagnosis };
  if (answer.diagnosis === undefined) throw new Error(`doctor: exit ${ended.code}\n${ended.stdout}\n${ended.stderr}`);
  return answer.diagnosis;
}

async function repair(scene: Scene, { findings }: Diagnosis, causes: readonly string[]): Promise<void> {
  const isRepaired = scene.isRepaired?.bind(scene);
  if (isRepaired === undefined) throw new Error("a trial with a fault needs isRepaired");
  if (await isRepaired()) throw new Error("the fault was over before the advice was followed");
  for (const finding of findings.filter(({ id }) => causes.includes(id))) {
    await (scene.follow?.(finding) ?? runAdvice((command) => scene.shell(command), finding.next));
  }
  await until("the advice has repaired the cluster", 90_000, isRepaired);
}
