/** The certificates of the clients that the cluster file lists. */
import type { LeafCertificate } from "../../base/tls/certificate.ts";
import type { ListedClient } from "../../cluster-file/clients/listed-client.ts";
import type { Secret } from "./secret.ts";

export interface ClientIssuer {
  /** @returns undefined when the PEM text has no certificate */
  describe(pem: string): Promise<ClientLeaf | undefined>;
  /** The stored certificate and key of that program while they are fit, otherwise new ones. Both are PEM. */
  pairFor(client: ListedClient): Promise<{ readonly cert: string; readonly key: Secret }>;
  /**
   * A certificate like that of `pairFor`, for the key of the one that the client has.
   * @param present in PEM @returns PEM @throws QuorateError E_CHANGED when that one is missing or revoked
   */
  certificateFor?(client: ListedClient, present: string): Promise<string>;
  /** In a forced renewal, issues each program's new certificate now, so that a host which misses the run gets it later. */
  renewKept?(): Promise<void>;
}

export interface ClientLeaf extends LeafCertificate {
  readonly state: "fit" | "due" | "expired" | "revoked";
}
