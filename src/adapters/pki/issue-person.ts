/** Issues the certificate of a person: for `quorate state export --for NAME`, and when that machine renews its own. */
import { join } from "node:path";
import type { Person } from "./authority.ts";
import type { TrustContext } from "./ca-succession.ts";
import { clientsFolder } from "./issued-clients.ts";
import { issueSet } from "./leaf.ts";
import { personProfile } from "./person.ts";
import { publishSet, type SetFiles } from "./sets.ts";

/**
 * The certificate is recorded like a client's, so that it can be revoked. The key is stored nowhere.
 * @returns `ca.pem`, `root.pem` and `root-key.pem`
 */
export async function issuePerson(
  person: Person,
  context: Pick<TrustContext, "spec" | "tls" | "cas" | "options">,
): Promise<SetFiles> {
  const files = await issueSet({ root: personProfile(person) }, { ...context, ca: context.cas.signing() });
  const { "ca.pem": trusted = "", "root.pem": cert = "" } = files;
  await publishSet(join(clientsFolder(context.spec), person.name), { "ca.pem": trusted, "client.pem": cert }, "keep");
  return files;
}
