/** `quorate certs export --out FOLDER`. */
import { exportCertificates } from "../../jobs/certs/export.js";
import type { SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { contextOf } from "../world.js";

export async function run(
  session: Session,
  _args: readonly string[],
  options: SecretOptions & { readonly out?: string },
): Promise<number> {
  const { out = "" } = options;
  const files = await exportCertificates(contextOf(session, options), { out });
  session.answer({ files });
  session.print(...files);
  return exit.done;
}
