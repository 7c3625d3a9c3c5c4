/** The `tls` part of the cluster file, from the certificates on the hosts and the operator's own files. Pure. */
import type { X509Certificate } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import type { DraftTls } from "../../cluster-file/draft.ts";
import { alternativeNames, commonNameOf, fingerprintsOf } from "../../adapters/pki/pem.ts";
import { nameOf, valueOf, type DiscoveredMember } from "../connect/discovery/discovered-member.ts";
import {
  anchorPathOf,
  anchorsOf,
  leafOf,
  leafPathOf,
  type Role,
  roles,
} from "../connect/discovery/member-certificates.ts";
import { dialable, urlsIn } from "../../engine/observe/settings/urls.ts";
import { isLoopback, parseCertificateName } from "../../cluster-file/address.ts";
import { isIssuedBy } from "../../base/tls/issuer.ts";

/** Files on the operator's machine, with the paths that the cluster file will name. */
export interface OwnTrust {
  readonly ca: { readonly path: string; readonly certificates: readonly X509Certificate[] };
  readonly caKey: string | undefined;
  /** Where peers have a CA of their own. */
  readonly peerCa?: OwnTrust["ca"] | undefined;
  readonly peerCaKey?: string | undefined;
  readonly client: { readonly cert: string; readonly key: string; readonly leaf: X509Certificate } | undefined;
}

export interface DescribedTrust {
  readonly tls: DraftTls | "off";
  /** What an adoption would still need. The certificates are then described as far as the given files allow. */
  readonly missing?: QuorateError | undefined;
}

/**
 * @param own undefined: the operator supplied no CA
 * @throws QuorateError E_ADOPT_LAYOUT, E_ADOPT_TRUST
 */
export function trustOf(members: readonly DiscoveredMember[], own: OwnTrust | undefined): DescribedTrust {
  const scheme = schemeOf(members);
  if (scheme === "http") return { tls: "off" };
  for (const member of members) refuseOwnMade(member);
  if (own === undefined) throw trustNeeded(members.map(({ target }) => target.host).join(", "));
  for (const member of members) demandSameCa(member, "client", own.ca);
  const forPeers = peerCaOf(members, own);
  const { ca, client: pair } = suppliedFiles(own);
  const { client } = own;
  const staysShared = client !== undefined && forPeers === undefined && isShared(members, client.leaf);
  const issued = {
    ...((own.caKey !== undefined || !staysShared) && { sans: furtherNames(members) }),
    ca,
    ...(forPeers?.files !== undefined && { "peer-ca": forPeers.files }),
    ...(members.some(servesAnyClient) && { clients: "any" as const }),
  };
  const only = soleName(members);
  const named = only === undefined ? {} : { "peer-name": only };
  if (pair !== undefined && staysShared) return { tls: { ...issued, certificates: pair, ...named } };
  // The first changed member must still accept the others, whose certificates have other names.
  const peers = only === undefined && { peers: "any" as const };
  const tls = { ...issued, ...(pair !== undefined && { client: pair }), ...named, ...peers };
  return { tls, missing: forPeers?.missing ?? (own.caKey === undefined ? keyNeeded(own) : undefined) };
}

const keyNeeded = ({ client }: OwnTrust): QuorateError =>
  new QuorateError("E_ADOPT_TRUST", "the members have certificates of their own, and only their hosts have the keys", {
    expected: "--ca-key FILE, the key of the CA that signed them",
    found: client === undefined ? "no certificate and no CA key" : "a client's certificate and no CA key",
    next: "to adopt the cluster, give the CA's key, with which certificates are renewed; it stays on this machine",
  });

/** @returns undefined when peers and clients have the same CA */
function peerCaOf(
  members: readonly DiscoveredMember[],
  { ca, peerCa, peerCaKey: key }: OwnTrust,
): { readonly files?: { cert: string; key: string }; readonly missing?: QuorateError } | undefined {
  // Without the file, only the members can show that they agree on their peers' CA.
  const [model] = members;
  const onHost = model && { path: anchorPathOf(model, "peer") ?? "", certificates: anchorsOf(model, "peer") };
  const expected = peerCa ?? (onHost !== undefined && onHost.certificates.length > 0 ? onHost : ca);
  for (const member of members) demandSameCa(member, "peer", expected);
  if (areSame(expected.certificates, ca.certificates)) return undefined;
  if (peerCa !== undefined && key !== undefined) return { files: { cert: peerCa.path, key } };
  const message = `the members have another CA for peers than for clients: ${expected.certificates.map(named).join(", ")}`;
  const missing = new QuorateError("E_ADOPT_TRUST", message, {
    expected: "the keys of both CAs",
    next: `to adopt the cluster, give --ca-key, --peer-cacert and --peer-ca-key; the hosts have that CA in ${onHost?.path}`,
  });
  return { missing };
}

const areSame = (some: readonly X509Certificate[], others: readonly X509Certificate[]): boolean =>
  fingerprintsOf(some).join() === fingerprintsOf(others).join();

/** The operator's files, as the cluster file names them. */
export const suppliedFiles = ({ ca, caKey, client }: OwnTrust): Pick<DraftTls, "ca" | "client"> => ({
  ca: { cert: ca.path, ...(caKey !== undefined && { key: caKey }) },
  ...(client !== undefined && { client: { cert: client.cert, key: client.key } }),
});

/** With a trusted CA, etcd requires client certificates even without `client-cert-auth`. */
const servesAnyClient = ({ flags }: DiscoveredMember): boolean =>
  valueOf(flags, "trusted-ca-file") === undefined && valueOf(flags, "client-cert-auth") !== "true";

/** Names in the members' certificates besides their own addresses: clients may dial them. */
function furtherNames(members: readonly DiscoveredMember[]): string[] {
  const own = members.map(({ flags }) => dialable(urlsIn(valueOf(flags, "advertise-client-urls")))[0]?.host);
  const names = members.flatMap((member) => alternativeNames(leafOf(member, "client")!)).map(parseCertificateName);
  const texts = names.flatMap((name) => (name.kind === "wrong" || isLoopback(name.text) ? [] : name.text));
  return [...new Set(texts)].filter((text) => !own.includes(text));
}

/**
 * The only common name that members accept from peers; undefined: any. quorate must keep it, since members would reject
 * a changed member with another name.
 * @throws QuorateError E_ADOPT_TRUST when the members differ, or restrict names in a way that quorate cannot keep
 */
function soleName(members: readonly DiscoveredMember[]): string | undefined {
  const hostname = members.find(({ flags }) => valueOf(flags, "peer-cert-allowed-hostname") !== undefined);
  const names = [...new Set(members.map(({ flags }) => valueOf(flags, "peer-cert-allowed-cn")))];
  if (hostname === undefined && names.length === 1 && names[0]?.includes(",") !== true) return names[0];
  throw new QuorateError("E_ADOPT_TRUST", "the members restrict peer certificates to names that quorate cannot use", {
    expected: "peer-cert-allowed-cn with one name, the same for all members, or none",
    found: hostname === undefined ? names.map((name) => name ?? "none").join("; ") : "peer-cert-allowed-hostname",
    next: "set the same name for all members first, or none",
  });
}

export const trustNeeded = (where: string): QuorateError =>
  new QuorateError("E_ADOPT_TRUST", "the cluster uses TLS, and no CA was given to verify its members", {
    where,
    expected: "--cacert FILE, and --cert FILE --key FILE or --ca-key FILE",
    next: "name the files that etcdctl is used with, or export ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY",
  });

/** Whether all listeners of all members present this certificate. */
const isShared = (members: readonly DiscoveredMember[], leaf: X509Certificate): boolean =>
  members.every((member) => roles.every((role) => leafOf(member, role)?.fingerprint256 === leaf.fingerprint256));

/** Compares advertised URLs; the audit reports plaintext listeners on loopback. @throws QuorateError E_ADOPT_LAYOUT */
function schemeOf(members: readonly DiscoveredMember[]): string {
  const said = members.map((member) => {
    const urls = ["advertise-client-urls", "initial-advertise-peer-urls"].flatMap((name) =>
      urlsIn(valueOf(member.flags, name)),
    );
    return { member, schemes: [...new Set(urls.map(({ scheme }) => scheme))] };
  });
  const schemes = new Set(said.flatMap((each) => each.schemes));
  const [scheme = "http", other] = schemes;
  if (other === undefined) return scheme;
  throw new QuorateError("E_ADOPT_LAYOUT", "some of the cluster's URLs are https and some are http", {
    found: said.map(({ member, schemes: own }) => `${nameOf(member)}: ${own.join(" and ")}`).join(", "),
    expected: "one or the other for clients and for peers of all members",
    next: "turn TLS on for all of them first, as etcd's own guide to TLS says",
  });
}

/** Refuses --auto-tls, which etcd ignores for a listener that has a certificate file. */
function refuseOwnMade({ flags, target }: DiscoveredMember): void {
  const flag = ["", "peer-"]
    .filter((prefix) => (valueOf(flags, `${prefix}cert-file`) ?? "") === "")
    .map((prefix) => `${prefix}auto-tls`)
    .find((name) => valueOf(flags, name) === "true");
  if (flag === undefined) return;
  const message = `etcd generates its own certificates there (--${flag}): they prove no identity`;
  throw new QuorateError("E_ADOPT_LAYOUT", message, {
    where: target.host,
    next: "give the members certificates of a CA first",
  });
}

function demandSameCa(member: DiscoveredMember, role: Role, ca: OwnTrust["ca"]): void {
  const path = anchorPathOf(member, role);
  const trusted = anchorsOf(member, role);
  const leaf = leafOf(member, role);
  if (path === undefined || trusted.length === 0 || leaf === undefined) {
    if (leaf !== undefined && ca.certificates.some((one) => isIssuedBy(leaf, one))) return;
    const unread = leaf === undefined ? leafPathOf(member, role) : path;
    const message = `${unread ?? "the certificate"} could not be read on the host, or leads to another CA`;
    throw new QuorateError("E_ADOPT_TRUST", message, {
      where: member.target.host,
      expected: `a certificate that ${ca.path} has signed`,
    });
  }
  if (areSame(trusted, ca.certificates)) return;
  const message = `${nameOf(member)} trusts another CA for ${role === "client" ? "clients" : "peers"} than the one given`;
  throw new QuorateError("E_ADOPT_TRUST", message, {
    where: member.target.host,
    expected: `${ca.path}: ${ca.certificates.map(named).join(", ")}`,
    found: `${path}: ${trusted.map(named).join(", ")}`,
    next: `give ${role === "client" ? "--cacert" : "--peer-cacert"} the file that the members have; all must have the same`,
  });
}

const named = (certificate: X509Certificate): string =>
  `${commonNameOf(certificate)} (${certificate.fingerprint256.slice(0, 11)}…)`;
