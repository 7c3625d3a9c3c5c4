/** Steps and commands with outside text in them, such as names from a log. */
import { byHand, namesText } from "../base/errors/advice.ts";
import type { ByHand, Command, Remedy } from "../base/errors/remedy.ts";
import { membersAt, type Site, type SiteMember } from "./site.ts";

/** A word in capitals that the operator must replace, or a text with such words. */
export interface Blank {
  readonly blank: string;
}

export type Word = string | Blank;

/** A value that would be read as a flag, or could not be printed as it is, counts as unknown. */
export const known = (value: string | undefined, blank: string): Word =>
  value === undefined || !/^[^-]/.test(value) || /[`\p{C}\p{Zl}\p{Zp}]/u.test(value) ? { blank } : value;

export const textOf = (word: Word): string => (typeof word === "string" ? word : word.blank);

/** One word of several parts, such as "pod/" and a name. */
export function joinedWord(...parts: readonly Word[]): Word {
  const text = parts.map(textOf).join("");
  return parts.every((part) => typeof part === "string") ? text : { blank: text };
}

export const line = (...words: readonly Word[]): Command => ({
  argv: words.map(textOf),
  ...(words.some((word) => typeof word !== "string") && { hasBlank: true }),
});

/** As `byHand`, but no text that is put in can pass for a command, or begin a line. */
export const say = (texts: TemplateStringsArray, ...values: readonly (string | Command)[]): ByHand =>
  byHand(texts, ...values.map((value) => (typeof value === "string" ? value.replaceAll(/[`\p{C}]/gu, "?") : value)));

export const membersText = (members: readonly string[]): string =>
  members.length === 0 ? "every member" : namesText(members);

/** Stands for members that the evidence does not name. */
const anyMember: SiteMember = { name: "each member" };

/** The members that are meant; all of them only if the member list is known. */
export const everyOf = (site: Site, names: readonly string[]): readonly SiteMember[] =>
  names.length > 0 || site.members.some(({ isListed }) => isListed === true) ? membersAt(site, names) : [anyMember];

/** Restarts so that at most one member is down. */
export function inTurn(site: Site, names: readonly string[], restart: (member: SiteMember) => ByHand): Remedy[] {
  return everyOf(site, names).map((member): ByHand => {
    const { words } = restart(member);
    if (names.length === 1) return { kind: "by-hand", words };
    const wait = member === anyMember ? ", for one member at a time, and wait" : ", and wait";
    return { kind: "by-hand", words: [...words, `${wait} until it serves again`] };
  });
}
