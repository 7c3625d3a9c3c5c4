/** `quorate export keys`. */
import { exportKeys } from "../../keys/export-keys.js";
import { parseKey } from "../../keys/key-text.js";
import { jsonText } from "../../render/printable.js";
import { exit, type Session } from "../session.js";
import { printEach } from "./output.js";
import { living, momentOf, withKeys, type SourceOptions } from "./source.js";

export const run = (session: Session, options: SourceOptions): Promise<number> =>
  withKeys(
    session,
    options,
    momentOf({ from: options.vault === undefined ? living : "latest", ...options }),
    async (keys) => {
      await printEach(session, exportKeys(keys, parseKey(options.prefix ?? "")), jsonText);
      return exit.done;
    },
  );
