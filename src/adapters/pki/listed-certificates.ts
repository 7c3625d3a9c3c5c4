/** Reads and issues the certificates of the clients that the cluster file lists. */
import type { LeafCertificate } from "../../base/tls/certificate.ts";
import { certificateNameOf } from "../../cluster-file/clients/every-kind.ts";
import { listedKinds, type ListedClient, type ListedKind } from "../../cluster-file/clients/listed-client.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Authority } from "./authority.ts";
import type { ClientIssuer, ClientLeaf } from "./client-issuer.ts";
import { nowOf, readSkews, type AuthorityOptions } from "./ca.ts";
import { pkiFolder } from "./files.ts";
import { forPresentKey } from "./for-present-key.ts";
import { issueClient } from "./issue-client.ts";
import { keptClient } from "./kept-client.ts";
import { leafIn, readableCertificates } from "./leaf-certificate.ts";
import { revokedSerials } from "./revocation-record.ts";
import { Secret } from "./secret.ts";
import { issuedClients } from "./issued-clients.ts";

interface IssuedLeaf {
  readonly kind: ListedKind;
  readonly isCurrent: boolean;
  readonly serial: string | undefined;
  readonly notBefore: number | undefined;
  /** It came from another machine, or is for the key of one host. */
  readonly isForeign: boolean;
  readonly user: string;
}

export function openClientIssuer(spec: Spec, authority: Authority, options: AuthorityOptions): ClientIssuer {
  const issuing = new Map<ListedKind, Promise<unknown>>();
  const delivered = new Set<string>();
  // A forced renewal of some members is not meant for the clients.
  const isForced = spec.members.every(({ name }) => options.renew?.members.includes(name) === true);

  /** The certificates that quorate has issued for the listed programs. */
  async function issuedLeaves(): Promise<IssuedLeaf[]> {
    const issued = await issuedClients(spec);
    return listedKinds.flatMap((kind) =>
      issued.flatMap(({ name, cert, isCurrent, isForeign = false }) => {
        const leaf = name === certificateNameOf(kind) ? leafIn(cert, [], nowOf(options)) : undefined;
        if (leaf === undefined) return [];
        return { kind, isCurrent, isForeign, serial: leaf.serial, notBefore: leaf.notBefore, user: leaf.commonName };
      }),
    );
  }

  /** A host that has missed a renewal has an older certificate than the one that is kept for its program. */
  async function isSuperseded({ serial }: LeafCertificate): Promise<boolean> {
    const issued = await issuedLeaves();
    const own = issued.find((one) => one.serial === serial && !one.isCurrent);
    const kept = issued.find(({ kind, user, isCurrent }) => isCurrent && kind === own?.kind && user === own.user);
    // One from `forPresentKey` is as new as its model.
    return kept !== undefined && !(own?.isForeign === true && own.notBefore === kept.notBefore);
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

  async function described(pem: string): Promise<ClientLeaf | undefined> {
    const leaf = leafIn(pem, readableCertificates(await authority.trusted()), nowOf(options));
    return leaf && { ...leaf, state: await stateOf(leaf) };
  }

  async function issue({ kind, user }: ListedClient, isFirst: boolean): ReturnType<ClientIssuer["pairFor"]> {
    const name = certificateNameOf(kind);
    if (isForced && isFirst) await issueClient(spec, name, { commonName: user, organizations: [] }, options);
    const files = await keptClient(spec, authority, name, options, user);
    const { "client.pem": cert = "", "client-key.pem": key = "" } = files;
    for (const { serialNumber } of readableCertificates(cert)) delivered.add(serialNumber);
    return { cert, key: new Secret(key) };
  }

  function pairFor(client: ListedClient): ReturnType<ClientIssuer["pairFor"]> {
    // The hosts of one program share a certificate, so they must not each issue one.
    const earlier = issuing.get(client.kind);
    const pair = Promise.allSettled([earlier]).then(() => issue(client, earlier === undefined));
    issuing.set(client.kind, pair);
    return pair;
  }

  return {
    async describe(pem) {
      const leaf = await described(pem);
      if (leaf === undefined || (leaf.state === "fit" && leaf.issuers?.length !== 0)) return leaf;
      // The members' hosts may be observed only now, so their clocks may not be known yet.
      await readSkews(options);
      return described(pem);
    },
    pairFor,
    async certificateFor(client, present) {
      const pem = await forPresentKey(spec, client, { model: (await pairFor(client)).cert, present }, options);
      for (const { serialNumber } of readableCertificates(pem)) delivered.add(serialNumber);
      return pem;
    },
    async renewKept() {
      for (const { kind, user, isCurrent } of isForced ? await issuedLeaves() : []) {
        const client = spec.clients?.find((one) => one.kind === kind);
        if (isCurrent && client !== undefined) await pairFor({ ...client, user });
      }
    },
  };
}
