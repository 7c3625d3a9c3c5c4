/** `quorate backup diff [FROM] [TO]`. */
import { keyDifferences } from "../../data/keys/differences.js";
import { parseKey } from "../../data/keys/key-text.js";
import { parseMoment } from "../moment-options.js";
import { exit, type Session } from "../session.js";
import { printDifferences } from "./output.js";
import { living, withKeys, type SourceOptions } from "./source.js";

export async function run(
  session: Session,
  [from = "latest", to = living]: readonly string[],
  options: SourceOptions,
): Promise<number> {
  const [earlier, later] = [parseMoment(from), parseMoment(to)];
  const count = await withKeys(session, options, earlier, (before) =>
    withKeys(session, options, later, (after) =>
      printDifferences(session, keyDifferences(before, after, parseKey(options.prefix ?? ""))),
    ),
  );
  if (count === 0) session.note("No key differs in its value or lease.");
  return count === 0 ? exit.done : exit.changes;
}
