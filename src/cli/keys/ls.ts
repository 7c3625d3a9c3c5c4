/** `quorate keys ls [PREFIX]`. */
import { QuorateError } from "../../base/errors/errors.js";
import { stateOf } from "../../data/keys/differences.js";
import { parseKey } from "../../data/keys/key-text.js";
import { keyHeading, keyJson, keyLine } from "../../render/key-lines.js";
import { jsonText } from "../../render/printable.js";
import { exit, format, type Session } from "../session.js";
import { objectChoiceOf, type ObjectOptions } from "./object-options.js";
import { printEach } from "./output.js";
import { sourceOf, withKeys, type SourceOptions } from "./source.js";

export async function run(
  session: Session,
  [argument]: readonly string[],
  options: SourceOptions & ObjectOptions & { readonly prefix?: string },
): Promise<number> {
  const prefix = argument ?? options.prefix ?? "";
  if (prefix !== (options.prefix ?? prefix))
    throw new QuorateError("E_USAGE", "two different prefixes are given", { next: "leave one of them out" });
  const objects = objectChoiceOf(options);
  return withKeys(session, { ...options, prefix }, sourceOf(options), async (keys) => {
    if (objects !== undefined) {
      await (await import("./ls-objects.js")).printObjects(session, keys, parseKey(prefix), objects);
      return exit.done;
    }
    session.print(session.layout.style.dim(keyHeading));
    const count = await printEach(session, keys.list(parseKey(prefix)), (kv) =>
      session.json ? jsonText({ format, ...keyJson(kv.key, stateOf(kv)) }) : keyLine(kv.key, stateOf(kv)),
    );
    if (count === 0) session.note(prefix === "" ? "There are no keys." : `No key begins with ${prefix}.`);
    return exit.done;
  });
}
