/** `quorate certs export --out FOLDER`. */
import { exportCertificates } from "../../jobs/certs/export.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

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
