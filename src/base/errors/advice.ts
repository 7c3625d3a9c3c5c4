/** The parts of which advice is made. */
import type { ByHand, Command, Remedy, Repeat, Topic } from "./remedy.ts";

/** Quote a text as one word of POSIX sh. It must not contain NUL. */
export const shellWord = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** A word of a command in a message, which a person reads and may type: plain words are not quoted. */
export const adviceWord = (text: string): string => (/^[\w./:@%+=,-]+$/.test(text) ? text : shellWord(text));

/** Advice with commands in it: byHand`see ${quorate("du")}, and delete keys`. */
export function byHand(texts: TemplateStringsArray, ...values: readonly (string | number | Command)[]): ByHand {
  const words: (string | Command)[] = [];
  for (const word of texts.flatMap((text, index) => [text, values[index] ?? ""])) {
    const last = words.at(-1);
    if (typeof word === "object") words.push(word);
    else if (typeof last === "string") words[words.length - 1] = `${last}${word}`;
    else if (word !== "") words.push(String(word));
  }
  return { kind: "by-hand", words };
}

export const command = (...argv: readonly string[]): Command => ({ argv });

/** A verb that works on the cluster, and so gets the flags that have named it. */
export const quorate = (...args: readonly string[]): Command => ({ argv: ["quorate", ...args], flags: "quorate" });

export const etcdctl = (...args: readonly string[]): Command => ({ argv: ["etcdctl", ...args], flags: "etcdctl" });

export const withBlank = (given: Command): Command => ({ ...given, hasBlank: true });

/** A verb that reads keys, and is to read them from the backup locations of the present command. */
export const onVaults = (...args: readonly string[]): Command => ({ argv: ["quorate", ...args], flags: "vaults" });

/** A verb that needs no cluster, such as `init` or `help`. It is printed as it is. */
export const withoutCluster = (...args: readonly string[]): Command => ({ argv: ["quorate", ...args], flags: "none" });

export const again: Repeat = { kind: "repeat" };

/** As `byHand`, for a clause that repeats the run in other words than `again`. */
export const repeating = (texts: TemplateStringsArray, ...values: readonly (string | number | Command)[]): Repeat => ({
  kind: "repeat",
  words: byHand(texts, ...values).words,
});

/** Marks a clause that restarts these members in its own words, so that it is ordered like any restart. */
export const restarting = (members: readonly string[], clause: ByHand): ByHand => ({ ...clause, restarts: members });

export const onlyIf = <R extends Remedy>(condition: string, remedy: R): R => ({ ...remedy, if: condition });

export const otherwise = <R extends Remedy>(remedy: R): R => ({ ...remedy, otherwise: true });

export const joined = <R extends Remedy>(joint: Remedy["joint"], remedy: R): R => ({ ...remedy, joint });

/** The usual remedies, or the way of a platform that keeps this part of the cluster. */
export const unlessKept = (topic: Topic, usual: readonly Remedy[], change?: string): Remedy => ({
  kind: "by-platform",
  topic,
  usual,
  ...(change !== undefined && { change }),
});

export const withFile = <R extends Remedy>(remedy: R): R => ({ ...remedy, access: "with-file" });

export const withoutFile = <R extends Remedy>(remedy: R): R => ({ ...remedy, access: "without-file" });

/** The words of flags that `adviceWord` has quoted. */
export const wordsOfFlags = (flags: string): string[] =>
  (flags.match(/(?:'[^']*'|\\'|[^\s'])+/g) ?? []).map((word) =>
    word.replaceAll(/'([^']*)'|\\'/g, (_, quoted: string | undefined) => quoted ?? "'"),
  );

export const namesText = (names: readonly string[]): string =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
