/** `quorate certs csr`. Only the lines for the cluster file go to standard output. */
import { basename, join } from "node:path";
import { requestCertificates } from "../../jobs/certs/csr.ts";
import { wrap } from "../../render/wrap.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

export async function run(
  session: Session,
  _args: readonly string[],
  options: SecretOptions & { readonly out?: string },
): Promise<number> {
  const { out = "" } = options;
  const requested = await requestCertificates(contextOf(session, options), { out });
  const shown = (path: string): string => join(out, basename(path));
  const next =
    "Have each request signed with its names and usages. Save the certificate, followed by any intermediates, " +
    `as NAME.crt beside its request, and the root CA as ${shown(requested.ca)}. Then put these lines into the cluster file. ` +
    "A cluster that now uses another CA needs three runs to change to this one: see docs/certificates.md#use-your-companys-ca.";
  session.answer(requested);
  session.note(
    ...requested.requests.map(({ csr, isNewKey }) => `${shown(csr)} (${isNewKey ? "new" : "existing"} key)`),
  );
  session.note("", ...wrap(next, session.layout.width), "");
  session.print(...requested.lines);
  return exit.done;
}
