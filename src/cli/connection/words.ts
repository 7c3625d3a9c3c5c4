/** Accepts etcdctl's way to write its flags: before the verb, and switches whose value follows only after "=". */
import { accessOptions } from "./flags.ts";

export function withEtcdctlHabits(argv: readonly string[]): string[] {
  const options = accessOptions();
  const optionIn = (word: string) => options.find(({ long, short }) => [long, short].includes(word.split("=")[0]));
  const end = argv.includes("--") ? argv.indexOf("--") : argv.length;
  const early: string[] = [];
  const others: string[] = [];
  let isBeforeVerb = true;
  for (let at = 0; at < end; at += 1) {
    const word = argv[at] ?? "";
    const option = optionIn(word);
    const next = at + 1 < end ? argv[at + 1] : undefined;
    const isBare = !word.includes("=");
    const isSwitch = isBare && option?.optional === true && option.flags.endsWith("[bool]");
    // After the verb `--user` may be the switch of `backup schedule`, so values are left to the parser there.
    const takesNext = isSwitch
      ? next === "true" || next === "false"
      : isBeforeVerb && isBare && (option !== undefined || word === "-f" || word === "--file");
    const taken = takesNext && next !== undefined ? [word, next] : [isSwitch ? `${word}=true` : word];
    (isBeforeVerb && option !== undefined ? early : others).push(...taken);
    at += taken.length - 1;
    isBeforeVerb &&= word.startsWith("-");
  }
  return [...others, ...early, ...argv.slice(end)];
}
