/** The options of `npm run bench`. */
import { parseArgs } from "node:util";

export function exitWithUsage(problem: string): never {
  console.error(`${problem}\nnpm run bench -- [--list] [--only NAME,…] [--runs N] [--release COMMIT]`);
  process.exit(2);
}

interface Options {
  readonly only?: string | undefined;
  readonly runs?: string | undefined;
  readonly release?: string | undefined;
  readonly list: boolean;
}

function parseOptions(): Options {
  const text = { type: "string" } as const;
  try {
    return parseArgs({
      options: { only: text, runs: text, release: text, list: { type: "boolean", default: false } },
    }).values;
  } catch (error) {
    return exitWithUsage((error as Error).message);
  }
}

export const options = parseOptions();
