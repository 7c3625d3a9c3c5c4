/** Changes an owner's files in memory, so that the next start can be worked out again. Pure. */
import type { HostText } from "../../../../adapters/host/host.ts";
import type { LineEdit } from "../../../../base/errors/remedy.ts";

/** unit: also a drop-in. variables: an environment file. configuration: the file of `--config-file`. */
export type FileForm = "unit" | "variables" | "configuration" | "manifest" | "script";

export interface DefinitionFile extends HostText {
  readonly form: FileForm;
}

export interface Line {
  readonly path: string;
  readonly form: FileForm;
  /** As in the file on the host; undefined for a line that an edit has added. */
  readonly number: number | undefined;
  readonly text: string;
}

export const withChangedText = <Text extends HostText>(
  texts: readonly Text[],
  path: string,
  change: (text: string) => string,
): Text[] => texts.map((one) => (one.path === path ? { ...one, text: change(one.text) } : one));

/** @param edits in the order in which they were found, each with the line number that the host's file has */
export function linesAfter({ path, form, text }: DefinitionFile, edits: readonly LineEdit[]): Line[] {
  return text.split(/\r?\n/).flatMap((written, index): Line[] => {
    const own = edits.filter((edit) => edit.path === path && edit.line === index + 1);
    const added = own.flatMap((edit) => (edit.kind === "add-line-before" ? [edit.text] : []));
    const before = added.toReversed().map((one) => ({ path, form, number: undefined, text: one }));
    if (own.some(({ kind }) => kind === "delete-line")) return before;
    return [...before, { path, form, number: index + 1, text: own.reduce(changedLine, written) }];
  });
}

export const filesAfter = (files: readonly DefinitionFile[], edits: readonly LineEdit[]): readonly DefinitionFile[] =>
  files
    .filter(({ path }) => edits.some((edit) => edit.path === path))
    .reduce((all, file) => withChangedText(all, file.path, () => textOf(linesAfter(file, edits))), files);

const textOf = (lines: readonly Line[]): string => lines.map(({ text }) => text).join("\n");

function changedLine(line: string, edit: LineEdit): string {
  switch (edit.kind) {
    case "replace":
      return line.replace(edit.old, () => edit.text);
    case "replace-character":
      return line.replaceAll(String.fromCodePoint(edit.codePoint), edit.text);
    case "append":
      return line + edit.text;
    case "indent":
      return " ".repeat(edit.spaces) + line.trimStart();
    case "trim":
      return line.trimEnd();
    case "delete-line":
    case "add-line-before":
    case "correct":
      return line;
  }
}

/** From the end of each file to its start, so that no edit moves the line of a later one. */
export function inWorkingOrder(edits: readonly LineEdit[]): LineEdit[] {
  const isVoid = (edit: LineEdit): boolean =>
    !["delete-line", "add-line-before"].includes(edit.kind) &&
    edits.some(({ kind, path, line }) => kind === "delete-line" && path === edit.path && line === edit.line);
  const adds = ({ kind }: LineEdit): number => Number(kind === "add-line-before");
  return edits
    .filter((edit) => !isVoid(edit))
    .toSorted((a, b) => a.path.localeCompare(b.path) || b.line - a.line || adds(a) - adds(b));
}
