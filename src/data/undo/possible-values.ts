/** The keys whose last value is open: as lines for a file, and as what a plan may show of them. Pure. */
import { isUtf8 } from "node:buffer";
import { bytesField, keyText } from "../keys/key-text.ts";
import { decodeObject } from "../kubernetes/decode/decode-object.ts";
import { objectChanges } from "../kubernetes/field-changes.ts";
import type { Candidate } from "./candidates.ts";
import type { OpenKey } from "./deletion-report.ts";
import type { Value } from "./history.ts";

const excerptLength = 40;
const leadLength = 10;
const mostFields = 3;

const isChosen = (value: Value, at: number): boolean => at === 0 && value.isUnlikely !== true;

/** @param chosen the newest first, whose values win */
export function possibleValues(chosen: readonly Candidate[]): Map<string, readonly Value[]> {
  const byKey = new Map<string, readonly Value[]>();
  for (const { values, possible } of chosen.toReversed()) {
    for (const key of values.keys()) byKey.delete(key);
    for (const [key, all] of possible) byKey.set(key, all);
  }
  return byKey;
}

/** @returns one line of JSON for each value, with all of its bytes */
export function possibleLines(byKey: ReadonlyMap<string, readonly Value[]>): Buffer {
  function lineOf(value: Value, at: number): Buffer {
    const { kv, source } = value;
    const line = {
      ...bytesField("key", kv.key),
      isChosen: isChosen(value, at),
      source: source.name,
      ...bytesField("value", kv.value),
    };
    return Buffer.from(`${JSON.stringify(line)}\n`);
  }
  return Buffer.concat([...byKey.values()].flatMap((values) => values.map(lineOf)));
}

export function openKeys(byKey: ReadonlyMap<string, readonly Value[]>, kubernetesRoot: string): OpenKey[] {
  return Array.from(byKey, ([key, values]) => {
    const all = values.map(({ kv }) => Buffer.from(kv.value));
    const shown = key.startsWith(kubernetesRoot) || all.some(isObject) ? differingFields(all) : excerpts(all);
    return {
      key: keyText(Buffer.from(key, "latin1")),
      values: values.map((value, at) => ({
        isChosen: isChosen(value, at),
        source: value.source.name,
        bytes: value.kv.value.length,
        shown: shown[at] ?? "",
      })),
    };
  });
}

/** An object may lie below another root, and may be one that cannot be decoded. */
const isObject = (value: Buffer): boolean =>
  value.toString("latin1", 0, 3) === "k8s" || decodeObject(value).object !== undefined;

/** No field's value is shown, since other objects than Secrets have passwords too. */
function differingFields(values: readonly Buffer[]): string[] {
  return values.map((value) => {
    const paths = objectChanges(values[0] ?? value, value).fields.map(({ path }) => path);
    const more = paths.length > mostFields ? ` and ${paths.length - mostFields} more` : "";
    return paths.length === 0 ? "" : `differs in ${paths.slice(0, mostFields).join(", ")}${more}`;
  });
}

/** The excerpts of long texts begin shortly before the first difference. */
function excerpts(values: readonly Buffer[]): string[] {
  if (!values.every((value) => isUtf8(value))) return [];
  const texts = values.map(String);
  const [first = ""] = texts;
  let common = 0;
  const isCommon = (at: number): boolean => texts.length > 1 && texts.every((text) => text[at] === first[at]);
  while (common < first.length && isCommon(common)) common += 1;
  const start = texts.every(({ length }) => length <= excerptLength) ? 0 : Math.max(0, common - leadLength);
  const end = start + excerptLength;
  return texts.map(
    (text) => `${start > 0 ? "…" : ""}${JSON.stringify(text.slice(start, end))}${text.length > end ? "…" : ""}`,
  );
}
