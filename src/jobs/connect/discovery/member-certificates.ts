/** The certificates that members use, read from their files. Pure. */
import type { X509Certificate } from "node:crypto";
import { valueOf, type DiscoveredMember } from "./discovered-member.ts";
import { posix } from "node:path";
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { isValidFor } from "../../../cluster-file/certificate-names.ts";
import { credentialsOf, type Credentials, type TlsSettings } from "../../../engine/observe/settings/credentials.ts";
import type { MemberOnHost } from "../../../engine/observe/settings/routes.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import type { FoundMember } from "./find-member.ts";
import { kubeadmCertificates } from "./pods.ts";

export const roles = ["client", "peer"] as const;
export type Role = (typeof roles)[number];

/** Value of --cert-file or --peer-cert-file, and so on. */
const flagFor = ({ flags }: DiscoveredMember, role: Role, name: string): string | undefined =>
  valueOf(flags, role === "client" ? name : `peer-${name}`);

export const leafPathOf = (member: DiscoveredMember, role: Role): string | undefined =>
  flagFor(member, role, "cert-file");
export const anchorPathOf = (member: DiscoveredMember, role: Role): string | undefined =>
  flagFor(member, role, "trusted-ca-file");
/** When no key file is set, etcd reads the key from the certificate file. */
export const keyPathOf = (member: DiscoveredMember, role: Role): string | undefined =>
  flagFor(member, role, "key-file") ?? leafPathOf(member, role);

/** The certificate that a listener presents; undefined when its file could not be read. */
export const leafOf = (member: DiscoveredMember, role: Role): X509Certificate | undefined =>
  readable(member, leafPathOf(member, role))[0];

/** The CAs whose certificates a listener accepts. */
export const anchorsOf = (member: DiscoveredMember, role: Role): X509Certificate[] =>
  readable(member, anchorPathOf(member, role));

const readable = ({ certificates }: DiscoveredMember, path = ""): X509Certificate[] =>
  readableCertificates(certificates[path]);

export function tlsSettingsOf(member: DiscoveredMember): TlsSettings {
  const ofKubeadm = kubeadmCertificates(member);
  const client = ofKubeadm && posix.join(ofKubeadm, "healthcheck-client");
  const forClients = client === undefined ? undefined : { cert: `${client}.crt`, key: `${client}.key` };
  return { settings: settingsOf(member.flags), workingDirectory: member.workingDirectory, forClients };
}

/** The files with which the member's own machine can log in. */
export const clientCredentialsOf = (member: DiscoveredMember): Credentials =>
  credentialsOf(tlsSettingsOf(member), "client", (path) => readable(member, path)) ?? {};

/** @param role of the listener that is to be reached */
export function onItsHost({ member, observed }: FoundMember, role: Role = "client"): MemberOnHost {
  const { flags, container } = member;
  const leaf = leafOf(member, role);
  return {
    flags,
    addresses: observed.addresses,
    network: container?.ownNetwork && { ...container.ownNetwork, published: container.published },
    hasName: (host) => leaf === undefined || isValidFor(leaf, host),
  };
}
