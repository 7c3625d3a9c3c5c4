/** `quorate certs rotate-ca`. */
import { rotateCa } from "../../library/certificates/rotate-ca.js";
import type { JobEvent } from "../../library/events.js";
import { followChange } from "../follow-change.js";
import type { SecretOptions } from "../secrets.js";
import type { Session } from "../session.js";
import type { ChangeOptions } from "../verb.js";
import { contextOf } from "../world.js";
import { printTrustProblems } from "./trust-problems.js";

export async function run(
  session: Session,
  _args: readonly string[],
  options: SecretOptions & ChangeOptions & { readonly dropOldCa?: boolean },
): Promise<number> {
  const context = contextOf(session, options);
  const { name } = await context.readSpec();
  function onEvent(event: JobEvent): void {
    if (event.type !== "next-ca") return;
    session.print(event.isNew ? `Created a new CA for ${name}.` : `Continuing the CA rotation of ${name}.`, "");
  }
  const following = followChange(session, context, { ...options, onEvent });
  return printTrustProblems(session, await rotateCa(context, { ...following, dropOldCa: options.dropOldCa }));
}
