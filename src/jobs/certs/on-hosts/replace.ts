/** Signs the certificates of a decision, and puts them in place. */
import type { Host } from "../../../adapters/host/host.js";
import { signAgain } from "../../../adapters/pki/sign-again.js";
import { demandKey, type CaKeys } from "./ca-keys.js";
import { fileRenewalOf, type Renewal } from "./decide.js";
import type { FileRenewal } from "./report.js";

/** One file after the other. Copies of one certificate stay copies. @throws QuorateError E_HOST_*, E_SSH_* */
export async function replaceCertificates(
  renewals: readonly Renewal[],
  keys: CaKeys,
  hostNamed: (name: string) => Host,
  onRenewed: (file: FileRenewal) => void,
): Promise<void> {
  const signed = new Map<string, string>();
  // After a kill, the next run recognizes a copy by the old file that is kept beside its original.
  const originalsFirst = renewals.toSorted(
    (a, b) => Number(a.original !== undefined) - Number(b.original !== undefined),
  );
  for (const renewal of originalsFirst) {
    const { leaf, original = leaf, validity, successor } = renewal;
    const { fingerprint256 } = original.certificate;
    const known = successor?.toString() ?? signed.get(fingerprint256);
    const certificate = known ?? (await signAgain(original.certificate, validity, demandKey(keys, original).key));
    signed.set(fingerprint256, certificate);
    const file = fileRenewalOf(renewal);
    const { host, path, kept } = file;
    await hostNamed(host).act([{ do: "replace-certificate", path, kept, sha256: leaf.file.sha256, certificate }]);
    onRenewed(file);
  }
}
