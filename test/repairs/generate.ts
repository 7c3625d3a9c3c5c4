/** Draws cases from seeds, and makes the matrix. An ID always gives the same case. Pure. */
import { createHash } from "node:crypto";
import { places, traitValues, whyImpossible } from "./case.ts";
import type { PlaceName, RepairCase, TraitName, Traits } from "./case.ts";
import { circumstanceNames, circumstances } from "./circumstances.ts";
import { fitsQuirk, quirks } from "./quirks.ts";

type Choices = { readonly [Name in TraitName]?: readonly Traits[Name][] };

export const traitNames = Object.keys(traitValues) as readonly TraitName[];

const traitsBy = (valueOf: (name: TraitName) => unknown): Traits =>
  Object.fromEntries(traitNames.map((name) => [name, valueOf(name)])) as Traits;

export const plainTraits: Traits = traitsBy((name) => traitValues[name][0]);

/** The matrix varies these traits. A new one would change the case of every ID, and a new quirk does not. */
export const matrixTraits: readonly TraitName[] = traitNames.filter(
  (name) => !["quirk", "script", "command", ...circumstanceNames].includes(name),
);

const viewsOf = { units: ["ssh", "host"], docker: ["container"], pods: ["kube"] } as const;
const mostAttempts = 200;
const candidatesPerCell = 40;

const hashOf = (text: string): number => createHash("sha256").update(text).digest().readUInt32BE();

/** Each trait has a hash of its own, so that a new trait leaves the others as they are. */
function draw(label: string, choices: Choices): Traits | undefined {
  for (let attempt = 0; attempt < mostAttempts; attempt += 1) {
    const traits = traitsBy((name) => {
      const values = choices[name] ?? traitValues[name];
      if (values.length === 1) return values[0];
      return values[hashOf(`${label} ${attempt} ${name}`) % values.length];
    });
    if (whyImpossible(traits) === undefined) return traits;
  }
  return undefined;
}

/** Most real clusters have three members. */
const choicesIn = (place: PlaceName): Choices => ({
  seenFrom: viewsOf[place],
  members: [1, 2, 3, 3, 3, 5],
  quirk: ["none"],
  script: ["none"],
  command: ["advised"],
  ...Object.fromEntries(circumstanceNames.map((name) => [name, [plainTraits[name]]])),
});

/** Of four seeds in a row, one is in pods and one in Docker. */
function placeOfSeed(seed: number): PlaceName {
  if (seed % 2 === 1) return "units";
  return seed % 4 === 0 ? "pods" : "docker";
}

export function drawnCase(seed: number, place: PlaceName = placeOfSeed(seed)): RepairCase {
  const id = `${place}-${seed}`;
  const traits = draw(id, choicesIn(place));
  if (traits === undefined) throw new Error(`no possible case was found for ${id}`);
  const fitting = quirks.filter((quirk) => quirk !== "none" && fitsQuirk(traits, quirk));
  // Half of the drawn cases have a quirk.
  const one: RepairCase = { id, ...traits, quirk: fitting[hashOf(`${id} quirk`) % (2 * fitting.length)] ?? "none" };
  const scripted = seed < firstSeedWithScripts ? one : withDrawnScript(one);
  const drawn = seed < firstSeedWithCircumstances ? scripted : withDrawnCircumstances(scripted);
  return seed < firstSeedWithUsers ? drawn : withUsers(drawn);
}

/** Earlier seeds keep the cases under which their evidence is recorded. */
const firstSeedWithScripts = 400;
const firstSeedWithCircumstances = 1000;
export const firstSeedWithUsers = 2000;

/** Most cases have authentication, as new clusters do: by certificates where it can, and else by a password. */
function withUsers(one: RepairCase): RepairCase {
  if (hashOf(`${one.id} users`) % 8 === 0) return one;
  const candidate: RepairCase =
    one.security === "none" ? { ...one, security: "password" } : { ...one, users: "certificates" };
  return whyImpossible(candidate) === undefined ? candidate : one;
}

/** Each circumstance is in half of the cases that it fits. */
function withDrawnCircumstances(base: RepairCase): RepairCase {
  let one = base;
  for (const name of circumstanceNames.filter((other) => other !== "users")) {
    const candidate = { ...one, [name]: circumstances[name][hashOf(`${one.id} ${name}`) % 2] };
    if (whyImpossible(candidate) === undefined) one = candidate;
  }
  return one;
}

/** Half of the cases have a script. */
function withDrawnScript(one: RepairCase): RepairCase {
  const [, ...kinds] = traitValues.script;
  const script = kinds[hashOf(`${one.id} script`) % (2 * kinds.length)] ?? "none";
  const candidates: RepairCase[] = [
    { ...one, script },
    { ...one, script, definition: "variables" },
  ];
  return candidates.find((candidate) => whyImpossible(candidate) === undefined) ?? one;
}

export function pairsOf(traits: Traits): string[] {
  const values = matrixTraits.map((name) => `${name}=${traits[name]}`);
  return values.flatMap((one, index) => values.slice(index + 1).map((other) => `${one} ${other}`));
}

/** Every possible bootstrap, victims and fault on units. Each takes the candidate that adds the most pairs. */
export function matrix(): RepairCase[] {
  const cells = traitValues.bootstrap.flatMap((bootstrap) =>
    traitValues.victims.flatMap((victims) => traitValues.fault.map((fault) => ({ bootstrap, victims, fault }))),
  );
  const covered = new Set<string>();
  const cases: RepairCase[] = [];
  for (const { bootstrap, victims, fault } of cells) {
    if (whyImpossible({ ...plainTraits, bootstrap, victims, fault }) !== undefined) continue;
    const id = `${bootstrap}-${victims}-${fault}`;
    const choices = { ...choicesIn("units"), bootstrap: [bootstrap], victims: [victims], fault: [fault] };
    const candidates = Array.from({ length: candidatesPerCell }, (_, index) => draw(`${id} ${index}`, choices) ?? []);
    const best = candidates
      .flat()
      .map((traits) => ({ traits, gain: pairsOf(traits).filter((pair) => !covered.has(pair)).length }))
      .reduce((most, candidate) => (candidate.gain > most.gain ? candidate : most));
    for (const pair of pairsOf(best.traits)) covered.add(pair);
    cases.push({ id, ...best.traits });
  }
  return cases;
}

/** Only the survivor's files have the member list in this case. */
const largeCase: RepairCase = {
  id: "large",
  ...plainTraits,
  bootstrap: "stripped",
  victims: "majority",
  version: "3.5.30",
  age: "aged",
  megabytes: 500,
};

/** @throws Error when no case has the ID */
export function caseNamed(id: string): RepairCase {
  const [, prefix, seed] = /^([a-z]+)-(\d+)$/.exec(id) ?? [];
  const place = places.find((name) => name === prefix);
  if (place !== undefined) return drawnCase(Number(seed), place);
  if (id === "plain") return { id, ...plainTraits };
  const found = [largeCase, ...matrix()].find((one) => one.id === id);
  if (found === undefined) throw new Error(`no case has the ID "${id}"; --list prints IDs`);
  return found;
}

/** @param assignments such as `fault=wal,members=5` @throws Error for an unknown value or an impossible case */
export function withTraits(base: RepairCase, assignments: string): RepairCase {
  let changed = base;
  for (const assignment of assignments.split(",")) {
    const [key, text] = assignment.split("=");
    const name = traitNames.find((one) => one === key);
    if (name === undefined) throw new Error(`"${key}" is none of the traits ${traitNames.join(", ")}`);
    const value = traitValues[name].find((one) => String(one) === text);
    if (value === undefined) throw new Error(`${name} takes one of ${traitValues[name].join(", ")}`);
    changed = { ...changed, [name]: value, id: `${changed.id}+${assignment}` };
  }
  const why = whyImpossible(changed);
  if (why !== undefined) throw new Error(`${changed.id} is impossible: ${why}`);
  return changed;
}

/** @returns the traits that are not plain, as `--traits` takes them */
export const describeTraits = (traits: Traits): string =>
  traitNames
    .filter((name) => traits[name] !== plainTraits[name])
    .map((name) => `${name}=${traits[name]}`)
    .join();
