/** spec → the etcd command line of one member. */
import { join } from "node:path";
import { allowedPeerName } from "../../adapters/pki/names.ts";
import { releasePath, trustPaths } from "../observe/question.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { effectiveSettings } from "./etcd-settings.ts";

/** By flag name without dashes; undefined: the flag is not set. */
type Flags = Readonly<Record<string, string | undefined>>;

export function etcdArguments(spec: Spec, member: MemberSpec, version: string): string[] {
  const own: Flags = {
    name: member.name,
    "data-dir": member.paths.data,
    "wal-dir": member.paths.walDir,
    "listen-client-urls": member.client.listen.join(","),
    "advertise-client-urls": member.client.url,
    "listen-peer-urls": member.peer.listen.join(","),
    "listen-metrics-urls": member.metrics?.join(","),
    ...tlsFlags(spec, member),
  };
  const flags = [...Object.entries(own), ...effectiveSettings(version, spec.etcd.settings)];
  const texts = flags.flatMap(([name, value]) => (value === undefined ? [] : [`--${name}=${value}`]));
  return [join(releasePath(member, version), "etcd"), ...texts];
}

/**
 * Both listeners require client certificates, unless the file sets `tls.clients` to "any": even without
 * `client-cert-auth`, etcd requires them when it has a trusted CA. `peer-cert-allowed-cn` rejects other certificates of
 * the same CA on the peer port.
 */
function tlsFlags(spec: Spec, member: MemberSpec): Flags {
  const { tls } = spec;
  if (tls === undefined) return {};
  const { live, list } = trustPaths(spec, member);
  const at = (name: string): string => join(live, name);
  const revoked = tls.revokes === true ? list : undefined;
  const asks = tls.anyClient !== true;
  return {
    "cert-file": at("server.pem"),
    "key-file": at("server-key.pem"),
    "trusted-ca-file": asks ? at("ca.pem") : undefined,
    "client-cert-auth": asks ? "true" : undefined,
    "peer-cert-file": at("peer.pem"),
    "peer-key-file": at("peer-key.pem"),
    "peer-trusted-ca-file": at(tls.peerCa === undefined ? "ca.pem" : "peer-ca.pem"),
    "peer-client-cert-auth": "true",
    "peer-cert-allowed-cn": allowedPeerName(spec),
    "client-crl-file": asks ? revoked : undefined,
    "peer-crl-file": revoked,
  };
}
