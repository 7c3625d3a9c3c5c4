/** Finds the commands of quorate that a source builds from words, as in `quorate("rebuild", name)`. */
import ts from "typescript";
import type { FoundCommand } from "./find-commands.ts";

function argumentsOf({ expression, arguments: all }: ts.CallExpression): readonly ts.Expression[] {
  const name = expression.getText();
  if (["quorate", "onVaults"].includes(name)) return all;
  const namesProgram = ["command", "line"].includes(name) && all[0]?.getText() === '"quorate"';
  return namesProgram || name === "quorateText" ? all.slice(1) : [];
}

/** A computed word gets a sample value. A command ends before a list of such words, so it may lack arguments there. */
export function commandsInCalls(source: string): FoundCommand[] {
  const found: FoundCommand[] = [];
  function visit(node: ts.Node): void {
    ts.forEachChild(node, visit);
    const all = ts.isCallExpression(node) ? argumentsOf(node) : [];
    if (all[0] === undefined || !ts.isStringLiteral(all[0])) return;
    const end = all.findIndex(ts.isSpreadElement);
    // The subcommand of `export` may be computed too.
    const sample = all[0].text === "export" ? "flannel" : "1";
    const words = (end < 0 ? all : all.slice(0, end)).map((word) => (ts.isStringLiteral(word) ? word.text : sample));
    found.push({ words, isMention: end >= 0 });
  }
  visit(ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest, true));
  return found;
}
