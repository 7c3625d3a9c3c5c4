/** Consent is all that a test may add to an advised command: `--yes`, and the cluster's name. */

export interface Printed {
  /** A command that was killed has none. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export const withYes = (args: readonly string[]): readonly string[] =>
  args.includes("--yes") ? args : [...args, "--yes"];

export const withName = (args: readonly string[], cluster: string): readonly string[] =>
  args.includes("--name") ? withYes(args) : [...withYes(args), "--name", cluster];

/** @returns the cluster's name, if a command has failed with the question for it */
export const askedName = ({ code, stdout, stderr }: Printed): string | undefined =>
  code === 0 ? undefined : /--yes\s+--name\s+([\w./-]*\w)/.exec(`${stdout}\n${stderr}`)?.[1];

const asksToConfirm = ({ code, stdout, stderr }: Printed): boolean =>
  code !== 0 && `${stdout}${stderr}`.includes("E_NOT_CONFIRMED");

/**
 * Runs quorate, and again with the consent that it asks for. `withYes(args)` saves the first run.
 * @param givesName false for a user who accepts no loss of data, for which quorate asks for the name
 * @returns the end of the last run
 */
export async function consenting<Ended extends Printed>(
  quorate: (args: readonly string[]) => Promise<Ended>,
  args: readonly string[],
  { givesName = true } = {},
): Promise<Ended> {
  const ended = await quorate(args);
  const name = givesName && !args.includes("--name") ? askedName(ended) : undefined;
  if (name !== undefined) return await quorate(withName(args, name));
  return asksToConfirm(ended) && !args.includes("--yes") ? consenting(quorate, withYes(args), { givesName }) : ended;
}
