/** `quorate certs`. */
import { certificates } from "../../jobs/certs/certs.ts";
import { certsTable } from "../../render/certs-table.ts";
import { needsAttention } from "../../jobs/certs/certificate-rows.ts";
import { targetOfRun } from "../connection/target.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

export async function run(
  session: Session,
  _args: readonly string[],
  options: SecretOptions & { readonly output?: "wide" },
): Promise<number> {
  if (targetOfRun(session).kind === "hosts")
    return (await import("./on-hosts.ts")).listOnHosts(session, options, options.output === "wide");
  const context = contextOf(session, options);
  const found = await certificates(context);
  const { name, tls } = await context.readSpec();
  session.answer({ cluster: name, certificates: found.rows, remarks: found.remarks });
  if (tls === undefined) session.print(`${name} has no TLS, so it has no certificates.`);
  else session.print(...certsTable(found, session.layout, options.output === "wide"));
  return found.rows.some(needsAttention) ? exit.trouble : exit.done;
}
