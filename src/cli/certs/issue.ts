/** `quorate certs issue NAME`. */
import { issueCertificate, type IssuedCertificate, type IssueOptions } from "../../jobs/certs/issue.ts";
import { wrap } from "../../render/wrap.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

interface Options extends SecretOptions, Pick<IssueOptions, "commonName" | "days" | "out"> {
  readonly organization?: readonly string[];
  readonly grant?: readonly string[];
  readonly role?: readonly string[];
}

export async function run(session: Session, [name = ""]: readonly string[], options: Options): Promise<number> {
  const request = { ...options, name, organizations: options.organization, grants: options.grant, roles: options.role };
  const issued = await issueCertificate(contextOf(session, options), request);
  session.answer({ name, commonName: issued.commonName, files: issued.files, rights: issued.rights });
  session.print(
    `Issued for ${issued.commonName}:`,
    ...Object.entries(issued.files).map(([what, path]) => `  ${what.padEnd(5)} ${path}`),
    ...wrap(rightsText(issued), session.layout.width),
  );
  return issued.isUserPending === true ? exit.degraded : exit.done;
}

function rightsText({ rights: { isAuthOn, roles, grants }, weakRolesOn }: IssuedCertificate): string {
  if (!isAuthOn) return "Rights: full access, since authentication is off.";
  if (roles.includes("root")) return "Rights: full access, by the role root.";
  if (weakRolesOn !== undefined)
    return `Rights: ${grants.join(", ") || "none"}. On etcd ${weakRolesOn}, that is no limit for the key's holder.`;
  if (grants.length > 0) return `Rights: ${grants.join(", ")}.`;
  return "Rights: none, so it reads no key. --grant or --role gives its user some.";
}
