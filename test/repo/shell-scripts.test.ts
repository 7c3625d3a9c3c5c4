/** Rules for `.sh` files that ShellCheck does not know, so that a security reviewer can read each one alone. */
import { expect, it } from "vitest";
import { scriptFiles } from "../../src/adapters/host/script-files.ts";

const files = [...scriptFiles()];
const filesWhere = (isWrong: (text: string) => boolean): string[] =>
  files.filter(([, text]) => isWrong(text)).map(([file]) => file);

it("begins each script with its purpose, arguments, output and exit codes, and each library with its purpose", () => {
  const script = /^#!\/bin\/sh\n# \S.*\n(#.*\n)*# Arguments:.*\n(#.*\n)*# Output:.*\n(#.*\n)*# Exit codes:/;
  const library = /^# shellcheck shell=sh\n# \S/;
  expect(files.length).toBeGreaterThan(30);
  expect(filesWhere((text) => !script.test(text) && !library.test(text))).toEqual([]);
});

it("gives the reason beside each check that is disabled", () => {
  expect(filesWhere((text) => /shellcheck disable=[\w,]+\s*$/m.test(text))).toEqual([]);
});

it("has no function with a name of one or two letters", () => {
  expect(filesWhere((text) => /^\s*\w{1,2}\(\)/m.test(text))).toEqual([]);
});

it("has no line of more than 120 columns", () => {
  expect(filesWhere((text) => /^.{121}/m.test(text))).toEqual([]);
});
