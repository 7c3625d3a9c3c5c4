import { listingOf } from "./listing.ts";
import type { HostCertificates } from "./report.ts";
import { withBoundCallbacks } from "../../../world/access.ts";
import { onNamedHosts, type CertificateHostsOptions } from "./named-hosts.ts";

/**
 * List the certificates of the members, the API servers and flanneld on hosts that are in no cluster file. No key is read.
 * @throws QuorateError E_USAGE, E_ADOPT_*, E_NOT_ROOT, E_SSH_*
 */
export const certificatesOnHosts = (options: CertificateHostsOptions): Promise<HostCertificates> =>
  onNamedHosts(withBoundCallbacks(options), async ({ surveys, unreachable }) => {
    const listing = listingOf(surveys, Date.now());
    return { ...listing, unknown: [...unreachable, ...listing.unknown] };
  });
