/** Every verb and subcommand of the command line. */
import { verbNamed, verbs } from "../../src/cli/verbs.ts";

export async function subcommandsOf(name: string): Promise<string[]> {
  const { verb } = await verbNamed(name)!.load();
  return "subcommands" in verb ? Object.keys(verb.subcommands) : [];
}

/** Such as "up", "backup" and "keys ls". */
export async function everyCall(): Promise<string[]> {
  const calls: string[] = [];
  for (const { name } of verbs) calls.push(name, ...(await subcommandsOf(name)).map((one) => `${name} ${one}`));
  return calls;
}
