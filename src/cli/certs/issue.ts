/** `quorate certs issue NAME`. */
import { issueCertificate } from "../../library/certificates/issue.js";
import type { SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { contextOf } from "../world.js";

interface Options extends SecretOptions {
  readonly commonName?: string;
  readonly days?: number;
  readonly organization?: readonly string[];
  readonly out?: string;
}

export async function run(session: Session, [name = ""]: readonly string[], options: Options): Promise<number> {
  const { commonName, days, organization: organizations, out } = options;
  const issued = await issueCertificate(contextOf(session, options), { name, commonName, days, organizations, out });
  session.answer({ name, commonName: issued.commonName, files: issued.files });
  session.print(
    `Issued for ${issued.commonName}:`,
    ...Object.entries(issued.files).map(([what, path]) => `  ${what.padEnd(5)} ${path}`),
  );
  return exit.done;
}
