/** What the restore of a namespace does about each object. */
import { count } from "../base/errors/count.ts";
import { keyText } from "../data/keys/key-text.ts";
import type { NamespaceReport, RestoredObject } from "../data/kubernetes/restore/restored-object.ts";
import type { TextLayout } from "./error-text.ts";
import { objectKeyJson } from "./object-lines.ts";
import { widthOf } from "./width.ts";
import { hanging, wrap } from "./wrap.ts";

/** Objects that exist are only counted, unless there is more to say. */
export function namespaceLines({ objects, allocations, keepsUids }: NamespaceReport, layout: TextLayout): string[] {
  const { style, width } = layout;
  const withAction = (wanted: RestoredObject["action"]): RestoredObject[] =>
    objects.filter(({ action }) => action === wanted);
  const restored = withAction("restore");
  const leftOut = withAction("leave-out");
  const existing = withAction("exists");
  const summary = [
    `${count(restored.length, "object")} to restore (+), ${leftOut.length} left out (!), ${existing.length} in the cluster already, which stay as they are. Events are not restored.`,
    ...(allocations.length > 0
      ? [`The addresses and node ports of Services are recorded in ${count(allocations.length, "more key")}.`]
      : []),
    ...(keepsUids && restored.length > 0 ? ["All objects keep their UIDs."] : []),
  ];
  return [
    ...restored.flatMap((object) => objectLines(style.green("+"), object, layout)),
    ...leftOut.flatMap((object) => objectLines(style.yellow("!"), object, layout)),
    ...existing.filter(({ notes }) => notes.length > 0).flatMap((object) => objectLines("=", object, layout)),
    "",
    ...wrap(summary.join(" "), width),
    "",
  ];
}

function objectLines(sign: string, { resource, name, notes }: RestoredObject, { style, width }: TextLayout): string[] {
  const line = `${sign} ${keyText(Buffer.from(`${resource}/${name}`))}`;
  const beside = notes.join("; ");
  if (beside === "") return [line];
  if (widthOf(`${line}  ${beside}`) <= width) return [`${line}  ${style.dim(beside)}`];
  return [line, ...notes.flatMap((note) => hanging("    ", note, width))];
}

export function restoredObjectJson(object: RestoredObject): object {
  const { key, action, notes, changedFields } = object;
  return { type: "namespace-object", key, ...objectKeyJson(object), action, notes, changedFields };
}
