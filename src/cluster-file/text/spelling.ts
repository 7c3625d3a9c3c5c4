/** The ways in which people write one word. */

/** A pattern for the word in upper or lower case. JSON Schema has no flag for that. */
export const anyCase = (pattern: string): string =>
  pattern.replace(/[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`);

export const flagPattern: RegExp = new RegExp(`^(?:${anyCase("true|yes|on|false|no|off")})$`);

/** `true` or `false`; undefined when the text is neither. */
export function parseFlag(text: string): "true" | "false" | undefined {
  if (!flagPattern.test(text)) return undefined;
  return /^(true|yes|on)$/i.test(text) ? "true" : "false";
}
