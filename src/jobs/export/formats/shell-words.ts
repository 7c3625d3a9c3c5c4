/** `export NAME=value` lines that any POSIX shell reads back as the same values. */
import { shellWord } from "../../../base/errors/advice.ts";

/** Values without special characters are in double quotes, as in environment.sh. */
export const exportLine = (name: string, value: string): string =>
  `export ${name}=${/^[A-Za-z0-9_./:@%+,=\- ]*$/.test(value) ? `"${value}"` : shellWord(value)}`;
