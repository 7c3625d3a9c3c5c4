/** Reads and issues the certificates of the clients that the cluster file lists. */
import type { LeafCertificate } from "../../base/tls/certificate.js";
import { certificateNameOf } from "../../cluster-file/clients/every-kind.js";
import type { ListedClient, ListedKind } from "../../cluster-file/clients/listed-client.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { Authority, ClientIssuer, ClientLeaf } from "./authority.js";
import { nowOf, type AuthorityOptions } from "./ca.js";
import { pkiFolder } from "./files.js";
import { issueClient } from "./issue-client.js";
import { keptClient } from "./kept-client.js";
import { leafIn, readableCertificates } from "./leaf-certificate.js";
import { revokedSerials } from "./revocation-record.js";
import { Secret } from "./secret.js";
import { issuedClients } from "./issued-clients.js";

export function openClientIssuer(spec: Spec, authority: Authority, options: AuthorityOptions): ClientIssuer {
  const issuing = new Map<ListedKind, Promise<unknown>>();
  const delivered = new Set<string>();
  // A forced renewal of some members is not meant for the clients.
  const isForced = spec.members.every(({ name }) => options.renew?.members.includes(name) === true);

  /** A host that was down during a renewal has a certificate which the program's other hosts have left behind. */
  async function isSuperseded({ serial, commonName }: LeafCertificate): Promise<boolean> {
    const names = spec.clients?.map(({ kind }) => certificateNameOf(kind)) ?? [];
    const issued = (await issuedClients(spec)).flatMap(({ name, cert, isCurrent }) => {
      const leaf = names.includes(name) ? leafIn(cert, [], nowOf(options)) : undefined;
      return leaf?.commonName === commonName ? [{ name, isCurrent, serial: leaf.serial }] : [];
    });
    const own = issued.find((one) => one.serial === serial);
    return own?.isCurrent === false && issued.some(({ name, isCurrent }) => name === own.name && isCurrent);
  }

  async function stateOf(leaf: LeafCertificate): Promise<ClientLeaf["state"]> {
    const { serial = "", notBefore = 0, notAfter = 0 } = leaf;
    const leftMs = notAfter - nowOf(options);
    if (revokedSerials(pkiFolder(spec)).has(serial)) return "revoked";
    if (leftMs < 0) return "expired";
    const isDue = isForced || leftMs / (notAfter - notBefore) <= (spec.tls?.renewAt ?? 0);
    if (delivered.has(serial)) return "fit";
    return isDue || (await isSuperseded(leaf)) ? "due" : "fit";
  }

  async function issue({ kind, user }: ListedClient, isFirst: boolean): ReturnType<ClientIssuer["pairFor"]> {
    const name = certificateNameOf(kind);
    if (isForced && isFirst) await issueClient(spec, name, { commonName: user, organizations: [] }, options);
    const files = await keptClient(spec, authority, name, options, user);
    const { "client.pem": cert = "", "client-key.pem": key = "" } = files;
    for (const { serialNumber } of readableCertificates(cert)) delivered.add(serialNumber);
    return { cert, key: new Secret(key) };
  }

  return {
    async describe(pem) {
      const leaf = leafIn(pem, readableCertificates(await authority.trusted()), nowOf(options));
      return leaf && { ...leaf, state: await stateOf(leaf) };
    },
    pairFor(client) {
      // The hosts of one program share a certificate, so they must not each issue one.
      const earlier = issuing.get(client.kind);
      const pair = Promise.allSettled([earlier]).then(() => issue(client, earlier === undefined));
      issuing.set(client.kind, pair);
      return pair;
    },
  };
}
