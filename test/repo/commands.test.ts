/**
 * The parser accepts every command that a page, an alert or a message names. Nothing is run.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { CommanderError } from "commander";
import { describe, expect, test } from "vitest";
import { parsedCommand } from "../cli/memory-terminal.ts";
import { commandsInPage, commandsInProse, commandsInSource, type FoundCommand } from "./find-commands.ts";
import { commandsInCalls } from "./commands-in-calls.ts";
import { strayWords } from "./landing.ts";
import { root, trackedFiles } from "./source-texts.ts";

/** What the parser says of a command that is right as far as it goes. */
const incomplete: readonly string[] = [
  "commander.missingArgument",
  "commander.missingMandatoryOptionValue",
  "commander.optionMissingArgument",
  "commander.help",
];

/** @returns undefined when the parser accepts the command, and each word lands where it is meant */
async function refusalOf({ words, isMention }: FoundCommand): Promise<string | undefined> {
  try {
    const parsed = await parsedCommand(words);
    return parsed && strayWords(words, parsed)[0];
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    const hasOnlyNames = words.every((word) => /^[a-z-]+$/.test(word));
    return isMention && hasOnlyNames && incomplete.includes(error.code) ? undefined : error.message;
  }
}

async function refusedIn(paths: readonly string[], find: (text: string) => FoundCommand[]): Promise<string[]> {
  const refusals = new Map<string, string | undefined>();
  const refused: string[] = [];
  for (const path of paths) {
    const text = readFileSync(`${root}${path}`, "utf8");
    for (const command of /quorate[ ("T]|onVaults/.test(text) ? find(text) : []) {
      const key = JSON.stringify(command);
      if (!refusals.has(key)) refusals.set(key, await refusalOf(command));
      const refusal = refusals.get(key);
      if (refusal !== undefined) refused.push(`${path}: quorate ${command.words.join(" ")}: ${refusal}`);
    }
  }
  expect(refusals.size).toBeGreaterThan(50);
  return refused;
}

const linesOf = (commands: readonly FoundCommand[]): string[] => commands.map(({ words }) => words.join(" "));

describe("the check", () => {
  test("finds commands in blocks and sentences of a page", () => {
    const page = [
      "```sh\nsudo quorate serve --install   # as a unit\nquorate plan >/dev/null; npx quorate up\n```",
      "```console\n$ quorate backups\nquorate prints this\n```",
      'Run `quorate compact\n--keep N`, or `eval "$(quorate export etcdctl)"`. quorate asks first.',
    ].join("\n");
    expect(linesOf(commandsInPage(page))).toEqual([
      "serve --install",
      "plan",
      "up",
      "backups",
      "compact --keep 1",
      "export etcdctl",
    ]);
  });

  test("finds commands in templates, joined strings and whole strings of a source", () => {
    const source = [
      'f(`run \\`quorate ${all ? "restore" : "recover"} --from ${name}\\``);',
      'f("see `quorate certs " + "renew`", "quorate backup verify", "quorate cannot ask");',
    ].join("\n");
    expect(linesOf(commandsInSource(source))).toEqual([
      "restore --from 1",
      "recover --from 1",
      "certs renew",
      "backup verify",
    ]);
  });

  test.each([
    "`quorate upgrade VERSION`",
    "`quorate defragment`",
    "`quorate backup list`",
    "`quorate up --force`",
    "`quorate keys ls --dry-run`",
    "Run `quorate rebuild`",
    "`quorate restore --kube BACKUP`",
    "`quorate restore FILE`",
    "`quorate backup --vault --no-verify`",
    "`quorate state rebuild now`",
    "```\nquorate rebuild\n```",
  ])("refuses %j", async (page) => {
    expect(await Promise.all(commandsInPage(page).map(refusalOf))).toEqual([expect.any(String)]);
  });
});

test("the parser accepts every command in the READMEs, the docs and the runbook", async () => {
  // The changelog also quotes commands that were wrong.
  expect(await refusedIn(trackedFiles("*.md", ":!CHANGELOG.md"), commandsInPage)).toEqual([]);
});

test("the parser accepts every command in alerts, advice, errors and examples", async () => {
  const paths = trackedFiles("src/*.ts", "src/*.tsx");
  expect(await refusedIn(paths, commandsInSource)).toEqual([]);
});

test("no message names a command with a flag that lacks its value", async () => {
  const withFlags = (text: string): FoundCommand[] =>
    commandsInSource(text).map((command) => ({
      ...command,
      isMention: command.isMention && !command.words.some((word) => word.startsWith("--")),
    }));
  expect(await refusedIn(trackedFiles("src/*.ts", "src/*.tsx"), withFlags)).toEqual([]);
});

test("the parser accepts every command that is built from words", async () => {
  expect(await refusedIn(trackedFiles("src/*.ts"), commandsInCalls)).toEqual([]);
});

test("the parser accepts every command of the recorded advice", async () => {
  const paths = trackedFiles("test/*/recorded/*.txt", "test/*golden*/*");
  expect(await refusedIn(paths, commandsInProse)).toEqual([]);
});
