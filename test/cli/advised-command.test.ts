import type { Command } from "commander";
import { expect, test } from "vitest";
import { advisedCommand } from "../../src/base/errors/advised-command.ts";
import { keyFlags, repeatedFlags, targetFlags } from "../../src/base/errors/repeated-flags.ts";
import { accessFlagsOf, accessOptions } from "../../src/cli/connection/flags.ts";
import { wordsOf } from "../../src/cli/connection/from-flags.ts";
import { keyWordsOf } from "../../src/cli/connection/key-words.ts";
import { callOf, treeFor } from "../../src/cli/parser/tree.ts";
import { verbs } from "../../src/cli/verbs.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { parsedCommand } from "./memory-terminal.ts";
import { generally } from "../../src/base/errors/instructions.ts";
import { howToWriteFile } from "../../src/cluster-file/file-advice.ts";

const secrets = ["--password", "--auth-jwt-token"];
const repeatable = [...accessOptions().map(({ long }) => long!), ...keyFlags].filter(
  (flag) => ![...secrets, ...targetFlags].includes(flag),
);

/** There these flags are about a unit's account, a state file, or a cluster that has no file yet. */
const withOtherMeaning: Record<string, readonly string[]> = {
  "backup schedule": ["--user"],
  "archive schedule": ["--user"],
  "state export": ["--passphrase-file"],
  "state import": ["--passphrase-file", "--identity"],
  adopt: repeatable,
};

async function commandsOf(name: string): Promise<readonly Command[]> {
  const { program } = await treeFor([name], fakeTerminal().session.terminal, async () => undefined);
  const verb = program.commands.find((command) => command.name() === name)!;
  return verb.commands.length === 0 ? [verb] : verb.commands;
}

test.each(verbs)("$name repeats exactly the flags that its parser takes", async ({ name }) => {
  for (const command of await commandsOf(name)) {
    const call = callOf(command);
    const declared = command.options.filter(({ hidden }) => !hidden).map(({ long }) => long!);
    const expected = repeatable.filter((flag) => declared.includes(flag) && !withOtherMeaning[call]?.includes(flag));
    expect(repeatedFlags(call.split(" ")).toSorted(), call).toEqual(expected.sort());
  }
});

test.each([
  ["status --ssh a --ssh b --dial-timeout 9s", "rebuild m1", "--ssh a --ssh b"],
  ["status --ssh a --cacert ca --sudo-password-file p", "certs renew", "--ssh a --sudo-password-file p"],
  ["status --kube --user u:secret", "rebuild m1", "--kube --user u"],
  ["status --sudo-password-file /dev/fd/63", "up", ""],
  ["status --endpoints e --insecure-transport=false", "defrag", "--endpoints e --insecure-transport=false"],
  ["doctor --container kv --vault v --signing-key k", "restore", "--container kv --vault v --signing-key k"],
  ["doctor --container kv --vault v --signing-key k", "recover", "--container kv"],
  ["doctor --vault v", "du", ""],
  ["doctor --vault v", "keys ls --from latest", "--vault v"],
  ["restore --vault v --identity i", "backups --vault w", "--identity i"],
  ["restore --vault v --identity i", "restore --snapshot s", "--identity i"],
  ["restore --vault v --passphrase-file p", "restore --undo", "--passphrase-file p"],
  ["state import s --passphrase-file p", "plan", ""],
])("after `%s`, `%s` gets `%s`", async (typed, args, added) => {
  const present = (await parsedCommand(typed.split(" ")))!;
  const invocation = { words: wordsOf(accessFlagsOf(present)), keyWords: keyWordsOf(present) };
  const [, ...advised] = advisedCommand(invocation, args.split(" "));
  expect(advised.join(" ")).toBe(`${args} ${added}`.trim());
  expect(await parsedCommand(advised)).toBeDefined();
});

test("a command keeps sudo, and a target that it does not take, so that it never acts on another cluster", () => {
  const advised = advisedCommand({ words: ["--endpoints", "e"], sudo: "had" }, ["stop"]);
  expect(advised.join(" ")).toBe("sudo quorate stop --endpoints e");
});

test.each(["--endpoints a:2379", "--ssh a", "--kube shop", "--container etcd", "--here etcd", "--preset k3s"])(
  "the parser accepts the advice to write a file after %s",
  async (flags) => {
    const [, command = ""] =
      /`quorate ([^`]+)`/.exec(generally(howToWriteFile({ words: flags.split(" ") })).next) ?? [];
    expect((await parsedCommand(command.split(" ")))?.name()).toBe("init");
  },
);
