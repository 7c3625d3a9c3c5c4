/** Keeps the passwords on a command line out of locks, journals and errors. */
const redacted = "[redacted]";

/** Each word stays at its position. */
export const withoutPasswords = (words: readonly string[]): string[] =>
  words.map((word, index) => {
    const [, flag, value] = /^(--[\w-]+)=(.*)$/s.exec(word) ?? [];
    return flag === undefined || words[index - 1] === "--password"
      ? shownValue(words[index - 1], word)
      : `${flag}=${shownValue(flag, value ?? "")}`;
  });

/** The value of an option, as it may be printed. */
export function shownValue(flag: string | undefined, value: string): string {
  if (flag === "--password" || flag === "--auth-jwt-token") return redacted;
  if (flag === "--user") return value.replace(/:.*/s, `:${redacted}`);
  return flag === "--endpoints" ? value.replace(/[^/]*@/s, `${redacted}@`) : value;
}

/** For a message of the parser, which quotes whole words or lists them. */
export function messageWithoutPasswords(message: string, words: readonly string[]): string {
  const shown = withoutPasswords(words);
  const whole = (word: string): RegExp => new RegExp(`(?<=[' ])${RegExp.escape(word)}(?=[',.])`, "g");
  return words.reduce((text, word, index) => text.replaceAll(whole(word), () => shown[index] ?? word), message);
}
