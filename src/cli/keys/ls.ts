/** `quorate keys ls [PREFIX]`. */
import { QuorateError } from "../../base/errors/errors.ts";
import { stateOf } from "../../data/keys/differences.ts";
import { parseKey } from "../../data/keys/key-text.ts";
import { keyHeading, keyJson, keyLine } from "../../render/key-lines.ts";
import { jsonText } from "../../render/printable.ts";
import { exit, format, type Session } from "../session.ts";
import { objectChoiceOf, type ObjectOptions } from "./object-options.ts";
import { printEach } from "./output.ts";
import { sourceOf, withKeys, type SourceOptions } from "./source.ts";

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
      await (await import("./ls-objects.ts")).printObjects(session, keys, parseKey(prefix), objects);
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
