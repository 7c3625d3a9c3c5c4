/** The command line of the runner. */
import { parseArgs } from "node:util";
import type { SetName } from "./files.ts";

export interface Options {
  readonly set: SetName;
  /** Only files with one of these in their paths run, also if they have passed. */
  readonly words: readonly string[];
  readonly list: boolean;
  readonly minutes: number | undefined;
  readonly since: string | undefined;
  readonly again: boolean;
  /** A lab that this machine cannot have is no failure. */
  readonly allowNoLab: boolean;
  readonly seed: number | undefined;
  readonly writeDurations: boolean;
}

export class UsageError extends Error {}

export const usage = `npm test              [-- WORD… --list]
npm run test:gate     [-- WORD… --list --allow-no-lab]
npm run test:all      [-- WORD… --list --allow-no-lab --minutes N --since COMMIT --again --write-durations]
npm run test:explore  [-- WORD… --list --allow-no-lab --minutes N --seed N]`;

const flagsBySet: Readonly<Record<SetName, readonly string[]>> = {
  quick: ["list"],
  gate: ["list", "allow-no-lab"],
  all: ["list", "allow-no-lab", "minutes", "since", "again", "write-durations"],
  explore: ["list", "allow-no-lab", "minutes", "seed"],
};

const flags = {
  list: { type: "boolean" },
  "allow-no-lab": { type: "boolean" },
  minutes: { type: "string" },
  since: { type: "string" },
  again: { type: "boolean" },
  seed: { type: "string" },
  "write-durations": { type: "boolean" },
} as const;

function parsed(
  args: readonly string[],
): ReturnType<typeof parseArgs<{ options: typeof flags; allowPositionals: true }>> {
  try {
    return parseArgs({ args: [...args], options: flags, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function wholeNumber(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new UsageError(`--${flag} needs a whole number above 0, not "${text}"`);
  return Number(text);
}

/** @param args the set, and what follows `--` @throws UsageError */
export function optionsOf(args: readonly string[]): Options {
  const { values, positionals } = parsed(args);
  const [name = "", ...words] = positionals;
  if (!Object.hasOwn(flagsBySet, name)) throw new UsageError(`there is no set "${name}"`);
  const set = name as SetName;
  const foreign = Object.keys(values).find((flag) => !flagsBySet[set].includes(flag));
  if (foreign !== undefined) throw new UsageError(`this set has no --${foreign}`);
  return {
    set,
    words,
    list: values.list === true,
    minutes: wholeNumber("minutes", values.minutes),
    since: values.since,
    again: values.again === true,
    allowNoLab: values["allow-no-lab"] === true,
    seed: wholeNumber("seed", values.seed),
    writeDurations: values["write-durations"] === true,
  };
}
