/** Finds where a source takes the finished sentence of some advice, and leaves its remedies behind. */
import ts from "typescript";

/** @returns each such read as "path: code" */
export function sentenceReads(root: string, paths: readonly string[]): string[] {
  const options = { module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ES2023, strict: true, types: [] };
  const program = ts.createProgram(
    paths.map((path) => `${root}${path}`),
    options,
  );
  const checker = program.getTypeChecker();

  function hasRemedies(node: ts.Node): boolean {
    const type = checker.getTypeAtLocation(node);
    const kinds = type.isUnion() ? type.types : [type];
    return kinds.some((one) => ["remedies", "instructions"].some((name) => one.getProperty(name) !== undefined));
  }

  function isRead(node: ts.Node): boolean {
    if (ts.isPropertyAccessExpression(node))
      return node.name.text === "next" && !isComparison(node.parent) && hasRemedies(node.expression);
    if (!ts.isObjectBindingPattern(node)) return false;
    const names = node.elements.map(({ name, propertyName = name }) => propertyName.getText());
    return names.includes("next") && !names.includes("remedies") && hasRemedies(node);
  }

  return paths.flatMap((path) => {
    const found: string[] = [];
    function visit(node: ts.Node): void {
      if (isRead(node)) found.push(`${path}: ${node.getText()}`);
      ts.forEachChild(node, visit);
    }
    const file = program.getSourceFile(`${root}${path}`);
    if (file !== undefined) visit(file);
    return found;
  });
}

/** Asking whether there is advice does not read it. */
const isComparison = (node: ts.Node): boolean => ts.isBinaryExpression(node) && node.right.getText() === "undefined";
