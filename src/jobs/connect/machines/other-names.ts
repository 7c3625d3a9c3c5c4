/** A member that is reached inside its container or on its host's loopback is verified under its certificate's name. */
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { alternativeNames } from "../../../adapters/pki/pem.ts";
import { covers, namesToMatch } from "../../../base/tls/names.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import { addressIn } from "../../../cluster-file/any-address.ts";
import type { FoundTrust, ListenerFiles } from "../../../cluster-file/workload.ts";

interface Listener {
  readonly clientUrl: string;
  readonly clientFiles?: ListenerFiles | undefined;
}

/** Adds one name for each member whose certificate lacks the host of its URL. The chain is verified as before. */
export function withOtherNames(trust: FoundTrust | undefined, members: readonly Listener[]): FoundTrust | undefined {
  const otherNames = new Map<string, readonly string[]>();
  for (const { clientUrl, clientFiles } of members) {
    const { host } = addressIn(clientUrl);
    const [leaf] = readableCertificates(clientFiles?.certificate);
    const names = leaf === undefined ? [] : alternativeNames(leaf);
    // Many certificates of a CA have the names of loopback, so those prove the least.
    const name = names.find((one) => !isLoopback(one)) ?? names[0];
    if (leaf !== undefined && name !== undefined && !covers(namesToMatch(leaf), host))
      otherNames.set(host, [...(otherNames.get(host) ?? []), name]);
  }
  return otherNames.size === 0 ? trust : { ...trust, otherNames };
}
