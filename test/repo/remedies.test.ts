/** A command that works on a cluster is advised as a remedy, so that it is printed with the flags that name the cluster. */
import { readFileSync } from "node:fs";
import ts from "typescript";
import { expect, test } from "vitest";
import { root, textsIn, trackedFiles } from "./source-texts.js";

/** Their arguments become the `next` of a problem or of a decision of healing. */
const advising: readonly string[] = ["refuse", "warning", "leave", "giveUp", "report"];

const withoutCluster = /^(?:init|explain|help|adopt|completion)\b/;
/** The command names all that it reads. */
const withOwnSource = /--(?:logs|data-dir|bundle|snapshot)\b/;
/** Such as "the output of `quorate plan`", which advises nothing. */
const mention = /\bof (?:the running )?$/;

/** The sources of all that becomes a `next`, of the constants in it, and of remedies by hand. */
function adviceIn(source: string): string[] {
  const file = ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest, true);
  const constants = new Map<string, ts.Node>();
  const advice = new Set<ts.Node>();
  function visit(node: ts.Node): void {
    const isNamed = ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node);
    if ((isNamed || ts.isBindingElement(node) || ts.isParameter(node)) && node.initializer !== undefined) {
      if (node.name.getText() === "next") advice.add(node.initializer);
      else if (ts.isVariableDeclaration(node)) constants.set(node.name.getText(), node.initializer);
    }
    const last = ts.isCallExpression(node) && advising.includes(node.expression.getText()) && node.arguments.at(-1);
    if (last) advice.add(last);
    if (ts.isTaggedTemplateExpression(node) && node.tag.getText() === "byHand") advice.add(node.template);
    ts.forEachChild(node, visit);
  }
  function follow(node: ts.Node): void {
    const constant = ts.isIdentifier(node) ? constants.get(node.text) : undefined;
    if (constant !== undefined && (ts.isStringLiteralLike(constant) || ts.isTemplateExpression(constant)))
      advice.add(constant);
    ts.forEachChild(node, follow);
  }
  visit(file);
  for (const node of advice) follow(node);
  return [...advice].map((node) => `(${node.getText()})`);
}

function commandsWithoutFlags(source: string): string[] {
  const texts = adviceIn(source).flatMap((advice) => textsIn(advice));
  const found = texts.flatMap(({ text }) =>
    [...text.matchAll(/`quorate ([^`]*)`/g)].flatMap(({ index, 1: words = "" }) =>
      withoutCluster.test(words) || withOwnSource.test(words) || mention.test(text.slice(0, index)) ? [] : [words],
    ),
  );
  return [...new Set(found)];
}

test.each([
  ['fail({ next: "run `quorate up`" });', ["up"]],
  ['const see = "see `quorate plan`"; const next = `${see}, or wait`;', ["plan"]],
  ['refuse("E_FULL", name, "it is full", "run `quorate defrag`");', ["defrag"]],
  ["byHand`run \\`quorate recover\\``;", ["recover"]],
  ['fail({ remedies: [byHand`run ${quorate("up")}`] });', []],
  ['fail({ next: "write one with `quorate init`, or name the output of `quorate plan --json`" });', []],
])("the check reads %s", (source, commands) => {
  expect(commandsWithoutFlags(source)).toEqual(commands);
});

test("no next step has a command for a cluster as a part of its sentence", () => {
  const found = trackedFiles("src/*.ts").flatMap((path) => {
    const source = readFileSync(`${root}${path}`, "utf8");
    return source.includes("`quorate ") ? commandsWithoutFlags(source).map((words) => `${path}: ${words}`) : [];
  });
  expect(found).toEqual([]);
});
