/** Rules of docs/development/style.md about files. The lists of exceptions may only become shorter. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const root = fileURLToPath(new URL("../../", import.meta.url));

interface SourceFile {
  readonly path: string;
  readonly text: string;
}

function filesOf(folder: string): SourceFile[] {
  const paths = readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.(tsx?|mjs|cjs)$/.test(entry.name))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)));
  return paths.sort().map((path) => ({ path, text: readFileSync(join(root, path), "utf8") }));
}

const generated = (path: string): boolean => path.startsWith("src/adapters/etcd/proto/");

const source = filesOf("src").filter(({ path }) => !generated(path));
const tests = filesOf("test");
/** Contains the words for open tasks, because it removes comments with them from etcd's proto files. */
const namesNotes = "scripts/import-proto.mjs";
const all = [...source, ...tests, ...filesOf("bench"), ...filesOf("scripts").filter(({ path }) => path !== namesNotes)];

it("finds the files of the product and its tests", () => {
  expect(source.length).toBeGreaterThan(100);
  expect(tests.length).toBeGreaterThan(30);
});

describe("names", () => {
  const vague = /(^|[-./])(utils?|helpers?|managers?|misc|impl|common|base|stuff|tools)([-.]|$)/;

  it("of files contain no word that fits everything, such as utils", () => {
    const exempt = ["src/adapters/release/tool.ts"];
    expect(
      all
        .filter(({ path }) => vague.test(path.replace(/\.(tsx?|mjs|cjs)$/, "")) && !exempt.includes(path))
        .map(({ path }) => path),
    ).toEqual([]);
  });

  it("of files are in lower case with dashes", () => {
    expect(
      all.map(({ path }) => basename(path)).filter((name) => !/^[a-z0-9]+([-.][a-z0-9]+)*\.(tsx?|mjs|cjs)$/.test(name)),
    ).toEqual([]);
  });

  it("of classes and types do not end with Manager, Helper, Utils, Service or Impl", () => {
    const names = source.flatMap(({ path, text }) =>
      [...text.matchAll(/\b(?:class|interface|type) ([A-Z]\w*)/g)].map(([, name = ""]) => `${path}: ${name}`),
    );
    expect(names.length).toBeGreaterThan(100);
    expect(names.filter((name) => /(Manager|Helper|Utils?|Service|Impl)$/.test(name))).toEqual([]);
  });
});

/** Each word is written in two parts, so that the rule does not match this file. */
const words = (...halves: readonly (readonly [string, string])[]): RegExp =>
  new RegExp(halves.map((parts) => parts.join("")).join("|"));

describe("the code contains", () => {
  it.each([
    ["open tasks", words(["TO", "DO"], ["FIX", "ME"], ["XX", "X:"], ["HA", "CK:"])],
    [
      "comments that disable the compiler or the linter",
      words(["@ts-", "ignore"], ["@ts-", "nocheck"], ["eslint-", "disable"], ["oxlint-", "disable"]),
    ],
    ["tests that are not run", words(["\\.sk", "ip\\("], ["\\.on", "ly\\("], ["\\.to", "do\\("], ["\\bx", "it\\("])],
    ["uses of the type any", words([": a", "ny\\b"], ["as a", "ny\\b"], ["<a", "ny>"])],
  ])("no %s", (_, pattern) => {
    const found = all.flatMap(({ path, text }) =>
      text
        .split("\n")
        .flatMap((line, index) =>
          pattern.test(line) && !/^\s*(\*|\/\/|\/\*)/.test(line) ? [`${path}:${index + 1}: ${line.trim()}`] : [],
        ),
    );
    expect(found).toEqual([]);
  });

  it("no open tasks in comments", () => {
    const pattern = words(["\\bTO", "DO\\b"], ["\\bFIX", "ME\\b"]);
    expect(all.filter(({ text }) => pattern.test(text)).map(({ path }) => path)).toEqual([]);
  });
});

describe("environment variables of the product", () => {
  /** Set by quorate for the processes that it starts. */
  const internal = ["QUORATE_CONFIG"];

  it("are documented in docs/reference/cli.md", () => {
    const page = readFileSync(join(root, "docs/reference/cli.md"), "utf8");
    const names = new Set(source.flatMap(({ text }) => text.match(/\bQUORATE_[A-Z_]+\b/g) ?? []));
    expect(names.size).toBeGreaterThan(internal.length);
    expect([...names].filter((name) => !internal.includes(name) && !page.includes(`\`${name}\``))).toEqual([]);
  });
});
