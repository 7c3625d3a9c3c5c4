/** What `--snapshot` names: a path of this machine, or an object in S3. */
import { basename, resolve } from "node:path";

export const isUrl = (input: string): boolean => /^[a-z][a-z\d+]*:\/\//i.test(input);

export const inputAt = (cwd: string, written: string): string => (isUrl(written) ? written : resolve(cwd, written));

/** Without the settings of a URL. */
export const nameOfInput = (input: string): string => basename(isUrl(input) ? input.replace(/\?.*/s, "") : input);
