/** `quorate certs rotate-ca`. */
import { rotateCa, type RotateCaOptions } from "../../jobs/certs/rotate-ca.ts";
import type { JobEvent } from "../../jobs/events.ts";
import { fitted, hanging } from "../../render/wrap.ts";
import { followChange } from "../follow-change.ts";
import type { SecretOptions } from "../secrets.ts";
import type { Session } from "../session.ts";
import type { ChangeOptions } from "../verb.ts";
import { contextOf } from "../world.ts";
import { printTrustProblems } from "./trust-problems.ts";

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
