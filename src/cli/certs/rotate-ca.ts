/** `quorate certs rotate-ca`. */
import { rotateCa, type RotateCaOptions } from "../../jobs/certs/rotate-ca.js";
import type { JobEvent } from "../../jobs/events.js";
import { fitted, hanging } from "../../render/wrap.js";
import { followChange } from "../follow-change.js";
import type { SecretOptions } from "../secrets.js";
import type { Session } from "../session.js";
import type { ChangeOptions } from "../verb.js";
import { contextOf } from "../world.js";
import { printTrustProblems } from "./trust-problems.js";

export async function run(
  session: Session,
  _args: readonly string[],
  options: SecretOptions & ChangeOptions & Pick<RotateCaOptions, "dropOldCa" | "replaceSupplied" | "acceptDowntime">,
): Promise<number> {
  const context = contextOf(session, options);
  const { name } = await context.readSpec();
  function onEvent(event: JobEvent): void {
    if (event.type !== "next-ca") return;
    session.print(event.isNew ? `Created a new CA for ${name}.` : `Continuing the CA rotation of ${name}.`, "");
    if (event.fileChanges === undefined) return;
    const { width } = session.layout;
    const heading = `When you apply the plan, ${context.file} is edited:`;
    const closing =
      "The old CA's files stay as they are. Afterwards, give other operators the cluster file and a new export of the records.";
    const changes = event.fileChanges.flatMap((change) => hanging("  - ", change, width));
    session.print(...fitted([heading], width), ...changes, ...fitted([closing], width), "");
  }
  const following = followChange(session, context, { ...options, onEvent });
  return printTrustProblems(session, await rotateCa(context, { ...options, ...following }));
}
