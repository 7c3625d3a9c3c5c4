/** The edits outside of `tls` that members on one machine can take. */
import { onlySuitesFor, suitesFor, users } from "./bases.ts";
import { crl } from "./certificates.ts";
import { edit, harmless, type Edit } from "./edit.ts";

const setting = (id: string, flag: string, value: string | undefined, on: Edit["on"]): Edit =>
  edit(id, { [`etcd.settings.${flag}`]: value }, on);

/** These are the flags under "Security" in `etcd --help` that a cluster file may set, and one that it may not. */
export const flagEdits: readonly Edit[] = [
  setting("min-1.3", "tls-min-version", "TLS1.3", { own: "done", "rsa-suites": "refused" }),
  setting("max-1.2", "tls-max-version", "TLS1.2", { own: "done" }),
  setting("no-max", "tls-max-version", undefined, { "rsa-suites": "done" }),
  setting("rsa-suites", "cipher-suites", suitesFor("RSA"), { own: "any" }),
  setting("ecdsa-suites", "cipher-suites", suitesFor("ECDSA"), { own: "done", "rsa-suites": "refused" }),
  setting("unknown-suite", "cipher-suites", "ECDHE-ECDSA-AES128-GCM-SHA256", { own: "refused" }),
  setting("no-http2-suite", "cipher-suites", "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA", { "rsa-suites": "any" }),
  setting("disjoint-suite", "cipher-suites", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256", { "rsa-suites": "any" }),
  edit("only-rsa", onlySuitesFor("RSA"), { own: "refused" }),
  edit("only-ecdsa", onlySuitesFor("ECDSA"), { own: "done" }),
  edit("from-1.2-to-1.3", { "etcd.settings": { "tls-min-version": "TLS1.3" } }, { "rsa-suites": "any" }),
  edit(
    "suites-with-1.3",
    { "etcd.settings.tls-min-version": "TLS1.3", "etcd.settings.cipher-suites": suitesFor("ECDSA") },
    { own: "refused" },
  ),
  setting("client-hostname", "client-cert-allowed-hostname", "operator.example", { own: "refused", supplied: "any" }),
  setting("peer-hostname", "peer-cert-allowed-hostname", "etcd.example", { own: "refused", supplied: "done" }),
  setting("peer-localhost", "peer-cert-allowed-hostname", "localhost", { own: "any" }),
  setting("wrong-peer-hostname", "peer-cert-allowed-hostname", "db.example", { supplied: "refused" }),
  setting("client-crl", "client-crl-file", crl("version-1"), { supplied: "done" }),
  setting("client-revoked", "client-crl-file", crl("client"), { supplied: "refused" }),
  setting("missing-crl", "client-crl-file", crl("missing"), { own: "refused" }),
  setting("peer-crl", "peer-crl-file", crl("unused"), { supplied: "done" }),
  setting("peer-revoked", "peer-crl-file", crl("member"), { supplied: "refused" }),
  setting("allowed-cn", "peer-cert-allowed-cn", "etcd", { own: "refused" }),
  setting("cors", "cors", "https://app.example", { own: "refused" }),
  harmless("cors-with-port", { "etcd.settings.cors": "https://app.example:443" }),
  setting("host-whitelist", "host-whitelist", "etcd.example", { own: "done", plaintext: "refused" }),
  setting("whitelist-members", "host-whitelist", "etcd.example,127.0.0.1", { plaintext: "any" }),
];

export const portEdits: readonly Edit[] = [
  harmless("one-client-port", { "members.1.client.port": "20201" }),
  harmless("client-ports", { "members.*.client.port": "2020#" }, ["own", "plaintext"]),
  harmless("one-peer-port", { "members.1.peer.port": "20301" }),
  harmless("peer-ports", { "members.*.peer.port": "2030#" }, ["own", "supplied"]),
  edit("swap-client-ports", { "members.0.client.port": "20001", "members.1.client.port": "20000" }),
  edit("swap-peer-ports", { "members.0.peer.port": "20101", "members.1.peer.port": "20100" }),
  edit("swap-own-ports", { "members.1.client.port": "20101", "members.1.peer.port": "20001" }),
  harmless("metrics-ports", { "members.*.metrics": ["http://127.0.0.1:2040#"] }),
  edit("tls-metrics-ports", { "members.*.metrics": ["https://127.0.0.1:2040#"] }, { own: "done" }),
];

const fourth = { name: "m3", address: "127.0.0.1", client: { port: "20003" }, peer: { port: "20103" } };

export const otherEdits: readonly Edit[] = [
  harmless("quota", { "etcd.settings.quota-backend-bytes": "1073741824" }),
  harmless("snapshot-count", { "etcd.settings.snapshot-count": "5000" }),
  harmless("environment", { "service.environment": { GOGC: "80" } }),
  edit("addresses", { "members.*.address": "127.0.1.1#" }, { own: "any", supplied: "refused" }),
  edit("client-address", { "members.1.client.address": "127.0.2.1" }),
  edit("peer-address", { "members.1.peer.address": "127.0.3.1" }),
  edit("client-listen", { "members.*.client.listen": ["0.0.0.0"] }),
  edit("peer-listen", { "members.*.peer.listen": ["0.0.0.0"] }),
  edit("rename", { "members.2.name": "m3" }, { own: "refused" }),
  edit("rename-at-other-ports", { "members.2": fourth }),
  edit("add-member", { "members.3": fourth, "allow-even": true }, { own: "any", shared: "any" }),
  edit("add-users", users, { own: "done", supplied: "done" }),
  edit("remove-user", { "auth.users.report": undefined }, { users: "done" }),
  edit("only-named-users", { "auth.users.report": undefined, "auth.exclusive": true }, { users: "done" }),
  edit("other-role", { "auth.users.app.roles": ["writer"] }, { users: "done" }),
  edit("no-authentication", { "auth.enabled": false }, { users: "done" }),
];
