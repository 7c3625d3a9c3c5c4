/** Edits under `tls`. An end is demanded where the manual promises it, or where etcd could not work. */
import { ofOtherCa } from "./bases.ts";
import { pair, pairs, pkiFile } from "./certificates.ts";
import { edit, harmless, quiet, type Edit } from "./edit.ts";

const ofOperator = "only quorate and etcdctl present this certificate, and they read it at each run";

const issuing: readonly Edit[] = [
  ...["ecdsa-p384", "rsa-2048", "rsa-3072", "rsa-4096", "ed25519"].map((algorithm) =>
    edit(algorithm, { "tls.algorithm": algorithm }, { own: "done" }),
  ),
  ...Object.entries({ C: "JP", ST: "Tokyo", L: "Minato", O: "Example", OU: "Platform" }).map(([field, value]) =>
    harmless(`subject-${field}`, { [`tls.subject.${field}`]: value }),
  ),
  harmless("more-names", { "tls.sans": ["db.example", "127.0.0.9"] }, ["own", "open"]),
  edit("uncovered-name", { "tls.sans": ["db.example"] }, { supplied: "any" }),
  harmless("fewer-names", { "tls.sans": undefined }, ["open"]),
  harmless("longer-ca", { "tls.validity.ca": "20y" }),
  harmless("shorter-leaves", { "tls.validity.leaf": "90d" }),
  harmless("longer-leaves", { "tls.validity.leaf": "2y" }),
  quiet("no certificate is due by either share", harmless("renew-earlier", { "tls.renew-at": "0.5" })),
  edit("keys-on-hosts", { "tls.keys": "host" }, { own: "done" }),
  edit("keys-at-operator", { "tls.keys": "operator" }, { open: "done" }),
];

const access: readonly Edit[] = [
  edit("tls-off", { tls: "off" }, { own: "refused" }),
  edit("tls-on", { tls: undefined }, { plaintext: "paused" }),
  harmless("any-peer", { "tls.peers": "any" }),
  edit("own-peers", { "tls.peers": "own" }, { open: "done", supplied: "refused", shared: "any" }),
  edit("peer-name", { "tls.peer-name": "etcd-peers" }, { own: "any", explicit: "any", supplied: "refused" }),
  edit("shared-peer-name", { "tls.peer-name": "etcd" }, { shared: "done" }),
  harmless("any-client", { "tls.clients": "any" }, ["without-auth"]),
  edit("any-user", { "tls.clients": "any" }, { own: "refused" }),
  edit("any-user-unsaid", { "tls.clients": "any", auth: undefined }, { own: "refused" }),
  edit("auth-on", { "auth.enabled": true }, { "without-auth": "done" }),
  harmless("certified-clients", { "tls.clients": "certified" }, ["open"]),
  edit("revocation", { "tls.revocation": true }, { own: "done", supplied: "refused", "peer-ca": "any" }),
  edit("no-revocation", { "tls.revocation": false }, { explicit: "any" }),
];

const cas: readonly Edit[] = [
  edit("other-ca", { "tls.ca": pair("other-ca") }, { own: "done", "given-ca": "done", shared: "refused" }),
  edit("own-ca", { "tls.ca": undefined }, { "given-ca": "any" }),
  edit("wrong-ca-key", { "tls.ca.key": pkiFile("other-ca-key.pem") }, { "given-ca": "refused" }),
  edit("peer-ca", { "tls.peer-ca": pair("other-ca") }, { "given-ca": "any" }),
  edit("no-peer-ca", { "tls.peer-ca": undefined }, { "peer-ca": "any" }),
  edit("both-cas", { "tls.ca.cert": pkiFile("both-cas.pem") }, { supplied: "done" }),
  edit("leaves-of-other-ca", ofOtherCa, { "both-cas": "done", supplied: "refused" }),
  edit("drop-first-ca", { "tls.ca.cert": pkiFile("other-ca.pem") }, { "next-ca": "done", "both-cas": "refused" }),
  edit(
    "company-at-once",
    { "tls.ca": { cert: pkiFile("other-ca.pem") }, ...ofOtherCa },
    { own: "any", supplied: "any" },
  ),
  edit(
    "other-ca-with-leaves",
    { "tls.ca": pair("other-ca"), "tls.certificates": pairs("other-ca") },
    { "given-ca": "done", shared: "done" },
  ),
];

const supply = (set: Parameters<typeof pairs>[0], on: Edit["on"]): Edit =>
  edit(`supply-${set}`, { "tls.certificates": pairs(set) }, on);

const supplying: readonly Edit[] = [
  supply("hosts", { "given-ca": "done", explicit: "refused", "rsa-suites": "refused", shared: "done" }),
  supply("renewed", { supplied: "done", guarded: "refused" }),
  supply("rsa", { supplied: "done" }),
  supply("ed25519", { supplied: "done", "rsa-suites": "refused" }),
  supply("peer-name", { "given-ca": "done", explicit: "done" }),
  supply("other-name", { "given-ca": "done", explicit: "refused" }),
  supply("intermediate", { supplied: "done" }),
  supply("server-only", { supplied: "refused" }),
  supply("no-address", { supplied: "refused" }),
  supply("only-address", { guarded: "refused" }),
  supply("expired", { supplied: "refused" }),
  edit("supply-one", { "tls.certificates": pairs("hosts", ["m1"]) }, { "given-ca": "done" }),
  edit("supply-shared", { "tls.certificates": pair("shared") }, { "given-ca": "done", supplied: "done" }),
  edit("issue-members", { "tls.ca": pair("ca"), "tls.certificates": undefined }, { shared: "done", supplied: "done" }),
  edit(
    "issue-all",
    { "tls.ca": pair("ca"), "tls.certificates": undefined, "tls.client": undefined },
    { supplied: "done", "rsa-suites": "any", guarded: "any" },
  ),
  edit("defaults", { tls: undefined }, { supplied: "any" }),
];

const client = (name: Parameters<typeof pair>[0], on: Edit["on"]): Edit =>
  quiet(ofOperator, edit(name, { "tls.client": pair(name) }, on));

const clients: readonly Edit[] = [
  client("client-renewed", { supplied: "done", "given-ca": "done", guarded: "refused" }),
  client("client-rsa", { supplied: "done" }),
  client("client-other-ca", { supplied: "refused" }),
  client("client-server-only", { supplied: "refused" }),
  client("client-other-name", { users: "refused" }),
  quiet(ofOperator, edit("issue-client", { "tls.ca": pair("ca"), "tls.client": undefined }, { supplied: "done" })),
];

export const tlsEdits: readonly Edit[] = [...issuing, ...access, ...cas, ...supplying, ...clients];
