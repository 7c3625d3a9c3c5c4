/** How Node's TLS must be set to trust what Go's does. */
import type { SecureContextOptions } from "node:tls";
import { certificatesInPem } from "./parse.ts";

/**
 * To Go, each certificate of a CA file ends a chain. OpenSSL would also demand the root above an intermediate CA. The
 * option changes the codes of refusals, so it is set only where it is needed.
 */
export const chainsAsInGo = (ca = ""): SecureContextOptions => ({
  allowPartialTrustChain: certificatesInPem(ca).some(({ subject, issuer }) => subject !== issuer),
});
