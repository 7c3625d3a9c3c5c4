/** `quorate certs`. */
import { certificates } from "../../jobs/certs/certs.js";
import { certsTable } from "../../render/certs-table.js";
import { needsAttention } from "../../jobs/certs/certificate-rows.js";
import { targetOfRun } from "../connection/target.js";
import type { SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { contextOf } from "../world.js";

export async function run(
  session: Session,
  _args: readonly string[],
  options: SecretOptions & { readonly output?: "wide" },
): Promise<number> {
  if (targetOfRun(session).kind === "hosts")
    return (await import("./on-hosts.js")).listOnHosts(session, options, options.output === "wide");
  const context = contextOf(session, options);
  const found = await certificates(context);
  const { name, tls } = await context.readSpec();
  session.answer({ cluster: name, certificates: found.rows, remarks: found.remarks });
  if (tls === undefined) session.print(`${name} has no TLS, so it has no certificates.`);
  else session.print(...certsTable(found, session.layout, options.output === "wide"));
  return found.rows.some(needsAttention) ? exit.trouble : exit.done;
}
