import type { TlsSpec } from "../../../src/cluster-file/spec.ts";
import type { CertificateCheck } from "../../../src/adapters/pki/authority.ts";
import type { AuthObservation } from "../../../src/engine/observe/auth.ts";
import { sampleSpec } from "../../fake/sample-spec.ts";
import type { Situation } from "../observed.ts";

const check = (part: Partial<CertificateCheck>): Situation["observation"] => ({
  trust: { b: { ...{ state: "ok", reasons: ["its CA is not ours"], foreignCa: false }, ...part } as CertificateCheck },
});
const due = { state: "renewal-due", renewable: false, reasons: ["the key of the CA is not here"] } as const;
const plain = { listedPeerUrl: "http://10.64.3.8:2380" };
const silent = { serving: "no", listed: "unknown", listedPeerUrl: "", version: "" } as const;
/** No member answers; their units show whether they were last started with TLS. */
const started = (scheme: string, ofA = scheme): Pick<Situation, "hosts" | "of"> => ({
  of: { all: silent },
  hosts: Object.fromEntries(
    ["a", "b", "c"].map((name) => {
      const unit = `[Service]\nExecStart=etcd --listen-peer-urls=${name === "a" ? ofA : scheme}://10.64.3.7:2380`;
      return [name, { texts: { "/etc/systemd/system/etcd.service": unit } }];
    }),
  ),
});
/** The flags of a member that is to be restarted with other settings. */
const open = (flags: string): Pick<Situation, "hosts" | "of"> => ({
  of: { all: { config: "before" } },
  hosts: { b: { texts: { "/etc/systemd/system/etcd.service": `[Service]\nExecStart=etcd ${flags}\n` } } },
});
const loopback = "http://127.0.0.1:2379";
const users = { self: "quorate", enabled: "no", roles: {}, users: { app: { roles: [], password: "stale" } } } as const;
const read = { state: "seen", unreadable: { app: "APP is not set" } } as unknown as AuthObservation;
const unasked = { state: "unasked" } as unknown as AuthObservation;
const refused = { state: "refused", self: "quorate", why: "permission denied" } as unknown as AuthObservation;

/** Certificates, revocation lists, TLS, users and roles. */
export const trustHazards: Readonly<Record<string, Situation>> = {
  "certificates of another CA on a member that runs": {
    ...{ of: { b: { trust: "wrong" } }, observation: check({ state: "wrong", foreignCa: true }) },
  },
  "certificates of another CA on a stopped member": {
    ...{ members: "level; stopped; level (leads)", of: { b: { trust: "wrong" } } },
    observation: check({ state: "wrong", foreignCa: true }),
  },
  "certificates of another CA on a member that quorate did not start": {
    ...{ of: { b: { trust: "wrong", config: "" } }, observation: check({ state: "wrong", foreignCa: true }) },
  },
  "invalid certificates of the right CA": { of: { b: { trust: "wrong" } }, observation: check({ state: "wrong" }) },
  "certificates that are due for renewal and cannot be renewed": {
    observation: check({ ...due, notAfter: "2027-01-02T03:04:05Z" }),
  },
  "certificates that are due for renewal, cannot be renewed, and have an unknown expiry": { observation: check(due) },
  "certificates that are due for renewal and cannot be renewed, on an unreachable host": {
    of: { b: { reachable: "no" } },
    observation: check(due),
  },
  "certificates that are due for renewal": { observation: check({ ...due, renewable: true }) },
  "certificates that cannot be renewed and are not due": { observation: check({ ...due, state: "ok" }) },
  "a CRL that is not in the records": { observation: { lists: { a: "current", b: "foreign" } } },
  "TLS is to be disabled": { spec: { tls: undefined } },
  "TLS is to be disabled, and no member answers": { ...started("https"), spec: { tls: undefined } },
  "TLS is to stay disabled, and no member answers": { ...started("http"), spec: { tls: undefined } },
  "TLS is to be disabled, and the hosts have data of another cluster": {
    ...{ hosts: started("https").hosts, of: { all: { ...silent, data: "foreign" } }, spec: { tls: undefined } },
  },
  "clients are to need certificates after a restart": open("--cert-file=/ssl/etcd.pem"),
  "clients are to need certificates, and no member is restarted": { ...open("--cert-file=/ssl/etcd.pem"), of: {} },
  "clients already need certificates": open("--cert-file=/ssl/etcd.pem --trusted-ca-file=/ssl/ca.pem"),
  "clients need no certificates, before and after": {
    ...{ ...open("--cert-file=/ssl/etcd.pem"), spec: { tls: { ...(sampleSpec().tls as TlsSpec), anyClient: true } } },
  },
  "plaintext clients of a member that quorate started": open(
    `--cert-file=/ssl/etcd.pem --trusted-ca-file=/ssl/ca.pem --listen-client-urls=${loopback}`,
  ),
  "TLS is to be disabled with the next restart": { ...open("--cert-file=/ssl/etcd.pem"), spec: { tls: undefined } },
  "plaintext clients of an adopted member are to need TLS": {
    ...open(`--cert-file=/ssl/etcd.pem --client-cert-auth --listen-client-urls=https://10.64.3.7:2379,${loopback}`),
    of: { all: { config: "before", adopted: { config: "before", unit: "digest" } } },
  },
  "TLS is to be enabled, and no member answers": started("http"),
  "TLS is to be enabled, and a member is in the member list": {
    ...started("http"),
    of: { all: silent, a: { ...silent, listed: "started" } },
  },
  "TLS is to be enabled, no member answers, and one was already started with TLS": started("http", "https"),
  "TLS is to be enabled": { of: { b: plain } },
  "TLS is to be enabled with etcd 3.4": { of: { b: { ...plain, version: "3.4.37" } } },
  "TLS is to stay enabled with etcd 3.4": { of: { all: { version: "3.4.37" } } },
  "TLS is to stay disabled with etcd 3.4": {
    ...{ spec: { tls: undefined }, of: { all: { listedPeerUrl: "http://10.64.3.8:2380", version: "3.4.37" } } },
  },
  "TLS is to be enabled with the first version that supports the change": { of: { b: { ...plain, version: "3.5.0" } } },
  "TLS is to be enabled on a member that does not serve": { of: { b: { ...plain, version: "" } } },
  "TLS is to be enabled on a member whose peer URL is unknown": { of: { b: { listedPeerUrl: "" } } },
  "a member refuses its status to the user of quorate": {
    observation: {
      etcd: { a: { state: "denied", why: "permission denied" }, b: { state: "denied", why: "the same" } },
    },
  },
  "a password that cannot be read": { facts: { auth: users }, observation: { auth: read } },
  "a password that cannot be read and is not needed": {
    facts: { auth: { ...users, users: { app: { roles: [], password: "current" } } } },
    observation: { auth: read },
  },
  "a password that cannot be read, and the users are unknown": { observation: { auth: read } },
  "users and roles that quorate may not read": { facts: { auth: users }, observation: { auth: refused } },
  "users and roles while no member serves": { observation: { auth: unasked } },
  "users and roles of a new cluster": { facts: { formed: "no" }, observation: { auth: unasked } },
  "users and roles that were not observed": { facts: { auth: users } },
};
