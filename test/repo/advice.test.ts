/**
 * Users may paste commands from messages into a shell, so paths and names in them must be quoted.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { verbs } from "../../src/cli/verbs.ts";
import { root, textsIn, trackedFiles } from "./source-texts.ts";

/** Without the scripts for hosts: they are not messages, and `quote.ts` quotes their values. */
const files = trackedFiles("src/*.ts").filter(
  (path) => !/^src\/adapters\/(etcd\/proto\/|host\/(?!ssh\/ssh-diagnosis))/.test(path),
);

/** A command or an option, followed by values (\0) up to the end of the command. */
const command = new RegExp(
  String.raw`(?:(?<![\w/-])(?:chmod|chown|rm|mv|cat|systemctl|journalctl|ssh-keygen|ssh-add|etcdctl|quorate (?:${verbs.map(({ name }) => name).join("|")}))|(?<=[\s\`])-(?:f|-[a-z-]+)) [^\`;,()\0]*(?:\0[^\`;,()\0]*)*\0`,
  "g",
);

/**
 * Values that cannot contain special characters of a shell: the cluster file's rules or etcd's versions exclude them.
 */
const plain = /^(name|names|rebuild|version|running|user|group)$/;

function valuesInCommands(source: string): string[] {
  return textsIn(source).flatMap(({ text, values }) =>
    [...text.matchAll(command)].flatMap(({ index, 0: hit }) => {
      const before = text.slice(0, index).split("\0").length - 1;
      return values.slice(before, before + hit.split("\0").length - 1);
    }),
  );
}

/** A choice between two strings of the source. */
const fixed = /\? "[^"]*" : "[^"]*"\)$/;

const isQuoted = (value: string): boolean =>
  /\b(adviceWord|quote|connectionFlags)\b/.test(value) || plain.test(value) || fixed.test(value);

test("finds the values in the commands of a message", () => {
  const source =
    "`run \\`chmod o-w ${path}\\` on ${host}, or quorate up --remove ${adviceWord(one)} ${two}; see ${page}`";
  expect(valuesInCommands(source)).toEqual(["path", "adviceWord(one)", "two"]);
});

test("quotes every path and name in commands of messages", () => {
  const found = files.map((path) => ({ path, values: valuesInCommands(readFileSync(`${root}${path}`, "utf8")) }));
  expect(found.flatMap(({ values }) => values).length).toBeGreaterThan(10);
  expect(
    found.flatMap(({ path, values }) => values.filter((one) => !isQuoted(one)).map((one) => `${path}: ${one}`)),
  ).toEqual([]);
});
