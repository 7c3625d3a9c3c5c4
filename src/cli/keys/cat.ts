/** `quorate keys get KEY`. */
import { byHand, withoutCluster } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { stateOf } from "../../data/keys/differences.ts";
import { bytesField, parseKey } from "../../data/keys/key-text.ts";
import { keyJson } from "../../render/key-lines.ts";
import { exit, type Session } from "../session.ts";
import type { ObjectOutput } from "./cat-object.ts";
import { written } from "./output.ts";
import { sourceOf, withKeys, type SourceOptions } from "./source.ts";

export async function run(
  session: Session,
  [key = ""]: readonly string[],
  options: SourceOptions & ObjectOutput,
): Promise<number> {
  if (key === "") throw new QuorateError("E_USAGE", "the key is empty");
  if (options.output !== undefined && session.json)
    throw new QuorateError("E_USAGE", "--output and --json exclude each other", { next: "use `-o json`" });
  if (options.output === undefined && (options.showSecrets ?? options.showManagedFields) !== undefined)
    throw new QuorateError("E_USAGE", "without --output, the whole value is printed as it is", {
      next: "add `-o yaml`",
    });
  return withKeys(session, { ...options, prefix: key }, sourceOf(options), async (keys) => {
    const kv = await keys.get(parseKey(key));
    if (kv === undefined)
      throw new QuorateError("E_NO_KEY", `${keys.source} has no key ${key} at revision ${keys.revision}`, {
        remedies:
          options.snapshot === undefined
            ? undefined
            : [byHand`list its keys with ${withoutCluster("keys", "ls", "--snapshot", options.snapshot)}`],
      });
    if (options.output !== undefined) return (await import("./cat-object.ts")).printObject(session, kv, options);
    if (session.json) session.answer({ ...keyJson(kv.key, stateOf(kv)), ...bytesField("value", kv.value) });
    // A terminal must not get control characters; a file or a pipe gets the exact bytes.
    else if ("isTTY" in session.terminal.out) session.print(Buffer.from(kv.value).toString());
    else await written(session, kv.value);
    return exit.done;
  });
}
