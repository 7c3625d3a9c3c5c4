/** Restores the authority's files from those on the hosts, after the operator's records were lost. */
import { join } from "node:path";
import { invariant } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { makeFolder, pkiFolder, writeOnce } from "./files.ts";
import { publishSet, type SetFiles } from "./sets.ts";
import { withoutStrayContent } from "./supplied-pem.ts";

/**
 * Write the files to `pki`, which must be empty. The CA's key is lost, so quorate uses the first member's certificate
 * as its client certificate until another CA can issue one.
 * @param sets complete sets of members, all with the same CA
 */
export async function restoreTrust(
  spec: Spec,
  sets: readonly { readonly name: string; readonly files: SetFiles }[],
): Promise<void> {
  const { "ca.pem": ca, "server.pem": cert, "server-key.pem": key } = sets[0]?.files ?? {};
  invariant(ca !== undefined && cert !== undefined && key !== undefined, "a member's set is whole");
  const folder = pkiFolder(spec);
  await makeFolder(folder);
  if (spec.tls?.keysOn === "operator")
    for (const { name, files } of sets) await publishSet(join(folder, "members", name), files);
  const pairs = { "root.pem": cert, "root-key.pem": key, "probe.pem": cert, "probe-key.pem": key };
  await publishSet(join(folder, "client"), { "ca.pem": ca, ...pairs });
  await writeOnce(join(folder, "ca.pem"), withoutStrayContent(ca, "ca.pem"));
}
