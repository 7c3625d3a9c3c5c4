/** A problem in a cluster file, before its line and column are known. */
import type { ErrorCode } from "../base/errors/errors.ts";
import type { Remedy } from "../base/errors/remedy.ts";

/** Keys and indexes from the top of the file. */
export type YamlPath = readonly (string | number)[];

export interface Problem {
  readonly code: ErrorCode;
  readonly path: YamlPath;
  /** One sentence without the path. */
  readonly message: string;
  /** A hint after the message, which means nothing where there is no file. */
  readonly aside?: string | undefined;
  /** The value at `path`, as it is written. */
  readonly value?: string;
  readonly expected?: string | undefined;
  readonly found?: string;
  readonly next?: string | undefined;
  /** In place of `next`. */
  readonly remedies?: readonly Remedy[];
  /** Absent: an error. A file with warnings can still be used. */
  readonly severity?: "warning";
  /** Report the position of the key, not of its value. */
  readonly atKey?: boolean;
}

/** For example members[1].client.port; "" for the whole file. */
export function pathText(path: YamlPath): string {
  return path
    .map((part, index) =>
      typeof part === "number"
        ? `[${part}]`
        : plain.test(part)
          ? `${index === 0 ? "" : "."}${part}`
          : `[${JSON.stringify(part)}]`,
    )
    .join("");
}

const plain = /^[A-Za-z_][\w-]*$/;

/** A value as written in the file, short enough for one line. */
export function quoted(value: unknown): string {
  const text = typeof value === "string" ? JSON.stringify(value) : Array.isArray(value) ? "a list" : "a mapping";
  return text.length > 80 ? `${text.slice(0, 76)}…"` : text;
}
