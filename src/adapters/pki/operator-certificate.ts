/** An operator's certificate may sign the shared records. That of a member or a client may not, whatever its name. */
import type { X509Certificate } from "node:crypto";

/** The extended key usage documentSigning (RFC 9336). No flag and no field of the cluster file can ask for it. */
export const documentSigning = "1.3.6.1.5.5.7.3.36";

/** Node calls the extended key usages `keyUsage`. */
export const isOperatorCertificate = ({ keyUsage }: X509Certificate): boolean =>
  (keyUsage as readonly string[] | undefined)?.includes(documentSigning) === true;
