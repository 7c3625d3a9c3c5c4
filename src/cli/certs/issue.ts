/** `quorate certs issue NAME`. */
import { resolve } from "node:path";
import { issueClient } from "../../adapters/pki/issue-client.js";
import { secretsOf, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { specOf } from "../world.js";
import { demandTls } from "./demand-tls.js";

interface IssueOptions extends SecretOptions {
  readonly commonName?: string;
  readonly days?: number;
  readonly organization?: readonly string[];
  readonly out?: string;
}

export async function run(session: Session, [name = ""]: readonly string[], options: IssueOptions): Promise<number> {
  const spec = await specOf(session);
  demandTls(session, spec);
  const request = {
    commonName: options.commonName,
    days: options.days,
    organizations: options.organization,
    out: options.out && resolve(session.terminal.cwd, options.out),
  };
  const { passphrase } = secretsOf(session, options);
  const issued = await issueClient(spec, name, request, { passphrase, warn: (line) => session.warn(`! ${line}`) });
  session.answer({ name, commonName: issued.commonName, files: issued.files });
  session.print(
    `Issued for ${issued.commonName}:`,
    ...Object.entries(issued.files).map(([what, path]) => `  ${what.padEnd(5)} ${path}`),
  );
  return exit.done;
}
