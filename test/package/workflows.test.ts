/**
 * GitHub's workflows, as far as they can be checked without GitHub.
 * @module-tag slow
 */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { project } from "../lab/folders.ts";
import { needProgram } from "../support/programs.ts";
import { needActionlint } from "./actionlint.ts";

const actionlint = needActionlint();
const shellcheck = needProgram("shellcheck");
const folder = join(project, ".github", "workflows");
const names = readdirSync(folder);

const textOf = (name: string): string => readFileSync(join(folder, name), "utf8");
const lint = (input: string) =>
  spawnSync(actionlint, ["-no-color", "-shellcheck", shellcheck, "-"], { input, encoding: "utf8", timeout: 120_000 });

test.each(names)("actionlint finds nothing in %s", (name) => {
  expect(lint(textOf(name))).toMatchObject({ stdout: "", stderr: "", status: 0 });
});

test.each([
  ["an unknown input of an action", "persist-credentials:", "keep-credentials:", "[action]"],
  ["an unknown property", "github.token", "github.secret", "[expression]"],
  ["a variable without quotes", '"$GITHUB_REF_NAME"', "$GITHUB_REF_NAME", "[shellcheck]"],
])("actionlint reports %s", (_, right, wrong, rule) => {
  const { status, stdout } = lint(textOf("tag.yml").replace(right, wrong));
  expect(stdout).toContain(rule);
  expect(status).toBe(1);
});

test("the scripts that the workflows call exist", () => {
  const called = names.flatMap((name) => textOf(name).match(/(scripts|\.ci)\/[\w.-]+/g) ?? []);
  expect(called).toContain(".ci/run");
  expect(called.filter((path) => !existsSync(join(project, path)))).toEqual([]);
});
