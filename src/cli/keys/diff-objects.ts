/** `quorate keys diff --namespace NAME`. */
import type { KeySet } from "../../data/keys/key-set.ts";
import { objectDifferences, type ObjectDifferenceOptions } from "../../data/kubernetes/object-differences.ts";
import { changesJson, fieldLines } from "../../render/field-lines.ts";
import { differenceJson, differenceSign } from "../../render/key-lines.ts";
import { keyText } from "../../data/keys/key-text.ts";
import { objectKeyJson } from "../../render/object-lines.ts";
import { jsonText } from "../../render/printable.ts";
import { format, type Session } from "../session.ts";
import { printEach } from "./output.ts";

/** @returns their number */
export function printObjectDifferences(
  session: Session,
  before: KeySet,
  after: KeySet,
  options: ObjectDifferenceOptions,
): Promise<number> {
  const { layout } = session;
  return printEach(session, objectDifferences(before, after, options), (one) => {
    if (session.json)
      return jsonText({ format, ...differenceJson(one), ...objectKeyJson(one.object), ...changesJson(one) });
    const lines = fieldLines(one, layout);
    const isSilent = one.change === "value" && lines.length === 0;
    const below = isSilent
      ? [layout.style.dim("    only managedFields, the order of conditions, or the encoding")]
      : lines;
    return [`${differenceSign(one.change, layout.style)} ${keyText(one.key)}`, ...below].join("\n");
  });
}
