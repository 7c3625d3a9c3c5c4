import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import type { ReadOptions } from "../../src/cluster-file/file-context.ts";
import { parseSpec, readSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";

/** Options that do not depend on the machine. By default, no file exists. */
export const baseOptions = {
  file: "/srv/op/cluster.yaml",
  env: {},
  home: "/home/op",
  user: "op",
  group: "ops",
  inspect: () => ({ kind: "missing" }) as const,
} satisfies ReadOptions;

export type Overrides = Partial<ReadOptions>;

export const read = (text: string, overrides: Overrides = {}): Spec =>
  parseSpec(text, { ...baseOptions, ...overrides });

export function problemsOf(text: string, overrides: Overrides = {}): readonly QuorateError[] {
  try {
    parseSpec(text, { ...baseOptions, ...overrides });
  } catch (error) {
    if (error instanceof QuorateErrors) return error.problems;
    throw error;
  }
  return [];
}

export const warningsOf = (text: string, overrides: Overrides = {}): readonly QuorateError[] =>
  readSpec(text, { ...baseOptions, ...overrides }).warnings;

/** Each problem as one line of text. */
export function reported(problems: readonly QuorateError[]): string[] {
  return problems.map(({ code, message, details, next }) => {
    const { line, column, path = "", found = "" } = details;
    return `${code} ${line}:${column} ${path} | ${message} | found ${found} | ${next}`;
  });
}

/** A cluster file with three SSH hosts; `extra` is inserted before the members. */
export const three = (extra = "", members = "  a: 10.0.0.1\n  b: 10.0.0.2\n  c: 10.0.0.3\n"): string =>
  `name: demo\n${extra}members:\n${members}`;
