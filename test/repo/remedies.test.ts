/**
 * Advice that names a command, or repeats the run, is a remedy. So the command gets the flags that name the cluster, and
 * engine/apply/rest-of-repair.ts can trust a sentence that has no remedies.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import ts from "typescript";
import { expect, test } from "vitest";
import { root, textsIn, trackedFiles } from "./source-texts.ts";

/** Their arguments become the `next` of a problem or of a decision of healing. */
const advising: readonly string[] = ["refuse", "warning", "leave", "giveUp", "report"];

/** Such as "the output of `quorate plan`", which advises nothing. */
const mention = /\b(?:of (?:the running )?|a file that )$/;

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
    if (ts.isTaggedTemplateExpression(node) && ["byHand", "repeating", "say"].includes(node.tag.getText()))
      advice.add(node.template);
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
      mention.test(text.slice(0, index)) ? [] : [words],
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
  ['fail({ next: "write one with `quorate init`, or name the output of `quorate plan --json`" });', ["init"]],
])("the check reads %s", (source, commands) => {
  expect(commandsWithoutFlags(source)).toEqual(commands);
});

test("no next step has a command of quorate as a part of its sentence", () => {
  const found = trackedFiles("src/*.ts").flatMap((path) => {
    const source = readFileSync(`${root}${path}`, "utf8");
    return source.includes("`quorate ") ? commandsWithoutFlags(source).map((words) => `${path}: ${words}`) : [];
  });
  expect(found).toEqual([]);
});

test("no next step has a command that is already text", () => {
  const found = trackedFiles("src/*.ts").filter((path) => {
    const source = readFileSync(`${root}${path}`, "utf8");
    if (path.startsWith("src/render/")) return false;
    return source.includes("quorateText(") && adviceIn(source).some((advice) => advice.includes("quorateText("));
  });
  expect(found).toEqual([]);
});

const repetition = /same command|same call|(?:command|restore) again|--anew|--start-over|repeat the command/i;

/** The texts that speak of repeating the run, and are neither a `repeating` clause nor one word of a command. */
function repetitionsIn(source: string): string[] {
  const found: string[] = [];
  function visit(node: ts.Node): void {
    if (ts.isTaggedTemplateExpression(node) && node.tag.getText() === "repeating") return;
    const isText = ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node);
    if (isText && repetition.test(node.text) && !/^--\S+$/.test(node.text)) found.push(node.text);
    ts.forEachChild(node, visit);
  }
  visit(ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest, true));
  return found;
}

test.each([
  ['fail({ next: "wait, and run the same command again" });', 1],
  ["const advice = byHand`mend ${disk}, and add --anew`;", 1],
  ['fail({ remedies: [repeating`run the same command with sudo`, byHand`run ${quorate("restore", "--anew")}`] });', 0],
])("the check of repetitions reads %s", (source, count) => {
  expect(repetitionsIn(source)).toHaveLength(count);
});

/** The words of `again` itself, a question, a usage message, a note on an object, and a part of a systemd failure. */
const noAdvice = [
  "run the same command again",
  " to the CA of its file? The same command can replace that CA afterwards.",
  "--continue begins no restore, so it takes no source, --anew or --rehearse",
  "it is being deleted; restore again when it is gone",
  "Install Node and quorate below /usr/local, and run this command again.",
];

test("only remedies say to repeat the run, except in the code that prints", () => {
  const found = trackedFiles("src/*.ts")
    .filter((path) => !/^src\/(cli|render|serve\/page)\//.test(path))
    .flatMap((path) => {
      const source = readFileSync(`${root}${path}`, "utf8");
      return repetition.test(source) ? repetitionsIn(source) : [];
    });
  expect(found.toSorted()).toEqual(noAdvice.toSorted());
});
