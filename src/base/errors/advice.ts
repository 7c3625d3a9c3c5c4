/** Quote a text as one word of POSIX sh. It must not contain NUL. */
export const shellWord = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** A word of a command in a message, which a person reads and may type: plain words are not quoted. */
export const adviceWord = (text: string): string => (/^[\w./:@%+=,-]+$/.test(text) ? text : shellWord(text));

/** @param command in backticks @param flags "", or quoted words that each begin with a space */
export const withFlags = (command: string, flags: string): string => `${command.slice(0, -1)}${flags}\``;
