/** Decides the conditions of `test`, `[` and `[[`. Each function returns undefined when both results are possible. Pure. */
import type { TestExpression } from "unbash";
import { unknown } from "../flags.ts";
import { isKnown } from "./state.ts";
import { matches, textOf, type Expanding } from "./words.ts";

export type KnownFile =
  | { readonly kind: "absent" }
  /** `text` is a file's content, or the names in a directory. */
  | { readonly kind: "file" | "directory"; readonly text: string };

/** @returns undefined when nothing is known of the path */
export type FileAt = (path: string) => KnownFile | undefined;

type Truth = boolean | undefined;

const not = (truth: Truth): Truth => (truth === undefined ? undefined : !truth);

function all(truths: readonly Truth[]): Truth {
  if (truths.includes(false)) return false;
  return truths.includes(undefined) ? undefined : true;
}

const some = (truths: readonly Truth[]): Truth => not(all(truths.map(not)));

/** @param words the arguments of `test` */
export function holdsTest(words: readonly string[], fileAt: FileAt): Truth {
  const sidesOf = (operator: string): Truth[] => {
    const at = words.lastIndexOf(operator);
    return [words.slice(0, at), words.slice(at + 1)].map((side) => holdsTest(side, fileAt));
  };
  const [first = "", second = "", third = ""] = words;
  if (words.includes("(")) return undefined;
  if (words.includes("-o", 1)) return some(sidesOf("-o"));
  if (words.includes("-a", 1)) return all(sidesOf("-a"));
  if (first === "!") return not(holdsTest(words.slice(1), fileAt));
  if (words.length < 2) return hasText(first);
  if (words.length === 2) return holdsUnary(first, second, fileAt);
  return words.length === 3 ? holdsBinary(first, second, third) : undefined;
}

export function holdsExpression(expression: TestExpression, expanding: Expanding, fileAt: FileAt): Truth {
  const holds = (inner: TestExpression): Truth => holdsExpression(inner, expanding, fileAt);
  switch (expression.type) {
    case "TestGroup":
      return holds(expression.expression);
    case "TestNot":
      return expression.negations.reduce(not, holds(expression.operand));
    case "TestLogical":
      return (expression.operator === "&&" ? all : some)(expression.operands.map(holds));
    case "TestUnary":
      return holdsUnary(expression.operator, textOf(expression.operand, expanding), fileAt);
    case "TestBinary": {
      const left = textOf(expression.left, expanding);
      const right = textOf(expression.right, expanding);
      if (expression.operator === "!=") return not(matches(left, right));
      return /^==?$/.test(expression.operator) ? matches(left, right) : holdsBinary(left, expression.operator, right);
    }
  }
}

function hasText(text: string): Truth {
  if (text.replaceAll(unknown, "").trim() !== "") return true;
  return isKnown(text) ? text !== "" : undefined;
}

function holdsUnary(operator: string, operand: string, fileAt: FileAt): Truth {
  if (operator === "-n") return hasText(operand);
  if (operator === "-z") return not(hasText(operand));
  const file = /^-[defrsw]$/.test(operator) ? fileAt(operand) : undefined;
  if (file === undefined) return undefined;
  if (file.kind === "absent") return false;
  if (operator === "-d") return file.kind === "directory";
  if (operator === "-f") return file.kind === "file";
  return operator === "-s" ? hasText(file.text) : true;
}

/** Each comparison of numbers holds for these signs of their difference. */
const signsOf: ReadonlyMap<string, readonly number[]> = new Map([
  ["-eq", [0]],
  ["-ne", [-1, 1]],
  ["-lt", [-1]],
  ["-le", [-1, 0]],
  ["-gt", [1]],
  ["-ge", [0, 1]],
]);

function holdsBinary(left: string, operator: string, right: string): Truth {
  if (operator === "!=") return not(holdsBinary(left, "=", right));
  if (operator === "=" || operator === "==") {
    if (left === "" || right === "") return not(hasText(left + right));
    return isKnown(left + right) ? left === right : undefined;
  }
  if (![left, right].every((number) => /^\d+$/.test(number))) return undefined;
  return signsOf.get(operator)?.includes(Math.sign(Number(left) - Number(right)));
}
