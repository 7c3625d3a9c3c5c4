/** `quorate certs`. */
import { certsTable } from "../../render/certs-table.js";
import { collectCertificates } from "../../use-cases/certificates/certificates.js";
import type { SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { inWorld } from "../world.js";

interface ListOptions extends SecretOptions {
  readonly output?: "wide";
}

export async function run(session: Session, _: readonly string[], options: ListOptions): Promise<number> {
  return inWorld(session, options, async (spec, world) => {
    if (spec.tls === undefined) {
      session.answer({ cluster: spec.name, certificates: [], remarks: ["this cluster has no TLS"] });
      session.print(`${spec.name} has no TLS, so it has no certificates.`);
      return exit.done;
    }
    const found = await collectCertificates(spec, world);
    session.answer({ cluster: spec.name, certificates: found.rows, remarks: found.remarks });
    session.print(...certsTable(found, session.layout, options.output === "wide"));
    return found.rows.some(({ daysLeft, chain }) => daysLeft < 0 || chain === undefined) ? exit.trouble : exit.done;
  });
}
