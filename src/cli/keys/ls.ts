/** `quorate backup ls [PREFIX]`. */
import { stateOf } from "../../data/keys/differences.js";
import { parseKey } from "../../data/keys/key-text.js";
import { keyHeading, keyJson, keyLine } from "../../render/key-lines.js";
import { jsonText } from "../../render/printable.js";
import { exit, format, type Session } from "../session.js";
import { printEach } from "./output.js";
import { sourceOf, withKeys, type SourceOptions } from "./source.js";

export const run = (session: Session, [prefix = ""]: readonly string[], options: SourceOptions): Promise<number> =>
  withKeys(session, { ...options, prefix }, sourceOf(options), async (keys) => {
    session.print(session.layout.style.dim(keyHeading));
    const count = await printEach(session, keys.list(parseKey(prefix)), (kv) =>
      session.json ? jsonText({ format, ...keyJson(kv.key, stateOf(kv)) }) : keyLine(kv.key, stateOf(kv)),
    );
    if (count === 0) session.note(prefix === "" ? "There are no keys." : `No key begins with ${prefix}.`);
    return exit.done;
  });
