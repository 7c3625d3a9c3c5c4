/** The texts in a TypeScript source, for tests of the commands that messages advise. */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import ts from "typescript";

export const root: string = fileURLToPath(new URL("../../", import.meta.url));

export const trackedFiles = (...patterns: string[]): string[] =>
  execFileSync("git", ["ls-files", ...patterns], { cwd: root, encoding: "utf8" })
    .split("\n")
    .filter((path) => path !== "");

export interface SourceText {
  /** Has \0 in the place of each value. */
  readonly text: string;
  /** The expressions of the values, in order. */
  readonly values: readonly string[];
}

/** Every string and template, also those inside of values. Parts that are joined with + are one text. */
export function textsIn(source: string): SourceText[] {
  const found: SourceText[] = [];

  function textOf(node: ts.Node, values: string[]): string {
    if (ts.isStringLiteralLike(node)) return node.text;
    if (isSum(node)) return textOf(node.left, values) + textOf(node.right, values);
    if (!ts.isTemplateExpression(node)) return valueOf(node, values);
    const spans = node.templateSpans.map(({ expression, literal }) => valueOf(expression, values) + literal.text);
    return node.head.text + spans.join("");
  }

  function valueOf(node: ts.Node, values: string[]): string {
    values.push(source.slice(node.pos, node.end).trim());
    visit(node);
    return "\0";
  }

  function visit(node: ts.Node): void {
    if (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node) || isSum(node)) {
      const values: string[] = [];
      const text = textOf(node, values);
      found.push({ text, values });
    } else {
      ts.forEachChild(node, visit);
    }
  }

  visit(ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest));
  return found;
}

const isSum = (node: ts.Node): node is ts.BinaryExpression =>
  ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken;
