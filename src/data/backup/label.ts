/** A label names a pinned backup, so it must not be a word that names a backup or the cluster in another way. Pure. */
import { QuorateError } from "../../base/errors/errors.ts";

const reserved = ["latest", "proven", "live"];
const longest = 64;

/** @returns why the text is no label, as a clause */
function faultOf(text: string): string | undefined {
  if (text.length > longest) return `it has more than ${longest} characters`;
  if (!/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._+ -]*(?<! )$/u.test(text))
    return "a label begins with a letter or a digit, and may also have ._+- and inner spaces";
  if (reserved.includes(text.toLowerCase())) return "this word already has a meaning where a backup is named";
  if (!Number.isNaN(Number(text))) return "a number names the backup with that number";
  return /^\d{4,}-\d{8}T/.test(text) ? "it looks like the name of a backup" : undefined;
}

export const isLabel = (text: string): boolean => faultOf(text) === undefined;

/** @returns the label in Unicode's composed form @throws QuorateError E_USAGE */
export function demandLabel(written: string): string {
  const label = written.normalize();
  const fault = faultOf(label);
  if (fault === undefined) return label;
  throw new QuorateError("E_USAGE", `${JSON.stringify(label.slice(0, longest))} cannot be a label: ${fault}`, {
    next: "choose a label such as before-migration",
  });
}
