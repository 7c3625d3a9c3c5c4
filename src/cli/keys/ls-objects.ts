/** `quorate keys ls --namespace NAME`. */
import { stateOf } from "../../data/keys/differences.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { storedFormOf } from "../../data/kubernetes/decode/stored-form.ts";
import { listObjects } from "../../data/kubernetes/list-objects.ts";
import { rootOf } from "../../data/kubernetes/object-key.ts";
import type { ObjectChoice } from "../../data/kubernetes/selection.ts";
import { keyJson } from "../../render/key-lines.ts";
import {
  kindLines,
  objectHeading,
  objectKeyJson,
  objectLine,
  storedFormJson,
  type KindTotal,
} from "../../render/object-lines.ts";
import { jsonText } from "../../render/printable.ts";
import { format, type Session } from "../session.ts";
import { printEach } from "./output.ts";

export async function printObjects(
  session: Session,
  keys: KeySet,
  prefix: Uint8Array,
  choice: ObjectChoice,
): Promise<void> {
  const { style } = session.layout;
  const totals = new Map<string, KindTotal>();
  session.print(style.dim(objectHeading));
  await printEach(session, listObjects(keys, { ...choice, prefix }), (listed) => {
    const { key, value, object } = listed;
    const { objects = 0, bytes = 0 } = totals.get(object.resource) ?? {};
    totals.set(object.resource, { objects: objects + 1, bytes: bytes + value.length });
    const stored = storedFormOf(value);
    if (!session.json) return objectLine(key, stateOf(listed), stored, style);
    return jsonText({ format, ...keyJson(key, stateOf(listed)), ...objectKeyJson(object), ...storedFormJson(stored) });
  });
  if (totals.size > 0) session.print("", ...kindLines(totals, style));
  else session.note(`No object below ${rootOf(choice.etcdPrefix)} fits. Without these options, all keys are listed.`);
}
