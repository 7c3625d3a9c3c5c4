/** Edits of the owner's files in words. Their texts are quoted as for a shell, so that each has a clear end. */
import { adviceWord } from "../../base/errors/advice.ts";
import type { LineEdit, Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { say } from "../words.ts";

export const editFiles = ({ member, edits }: RemedyOf<"edit-files">): Remedy[] =>
  edits.map((edit, index) => say`${index === 0 ? `on the host of ${member}, ` : ""}${editText(edit)}`);

function editText(edit: LineEdit): string {
  const line = `line ${edit.line} of ${adviceWord(edit.path)}`;
  switch (edit.kind) {
    case "delete-line":
      return `delete ${line}`;
    case "replace":
      return replacing(line, quoted(edit.old), edit.text);
    case "replace-character":
      return replacing(
        line,
        `each character U+${edit.codePoint.toString(16).toUpperCase().padStart(4, "0")}`,
        edit.text,
      );
    case "append":
      return `at the end of ${line}, add ${quoted(edit.text)}`;
    case "add-line-before":
      return `before ${line}, add the line ${quoted(edit.text)}`;
    case "indent":
      return `indent ${line} by exactly ${edit.spaces} spaces`;
    case "trim":
      return `delete the white space at the end of ${line}`;
    case "correct":
      return `in ${line}, correct ${edit.subject}`;
  }
}

const replacing = (line: string, old: string, text: string): string =>
  text === "" ? `in ${line}, delete ${old}` : `in ${line}, replace ${old} with ${quoted(text)}`;

/** Punctuation at the end of a bare word would pass for that of the sentence. */
const quoted = (text: string): string => (/^[\w./:@%+=,-]*[.,:]$/.test(text) ? `'${text}'` : adviceWord(text));
