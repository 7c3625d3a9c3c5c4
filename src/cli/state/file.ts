/** `quorate state file`. */
import { appliedFile } from "../../jobs/state/file.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

export async function run(session: Session, _: readonly string[], options: SecretOptions): Promise<number> {
  const applied = await appliedFile(contextOf(session, options));
  const { text, operator, machine, at, isVouchedFor } = applied;
  session.answer(applied);
  session.note(`Applied by ${operator} on ${machine} at ${at}.`);
  if (!isVouchedFor) session.note("! No operator's signature vouches for this copy. Read it before you use it.");
  session.print(text.replaceAll(/\r\n?/g, "\n").trimEnd());
  return isVouchedFor ? exit.done : exit.degraded;
}
