/** The error codes about CAs, certificates and keys. */
import { again, byHand, joined, quorate, repeating } from "./advice.ts";
import { define, step } from "./code-entry.ts";

export const trustCodes = define({
  E_TLS_FILE: {
    title: "a certificate or key file cannot be read",
    next: "correct the path or the file's owner and mode",
  },
  E_PEM: { title: "a file does not hold the certificate or key it should", next: "give a PEM file of the named kind" },
  E_CA_COPY: {
    title: "the file at `paths.ca-copy` does not have the cluster's CA",
    next: "append the certificate of `tls.ca` to that file, or remove `paths.ca-copy`",
  },
  E_CA_IS_LEAF: {
    title: "a file given as CA contains a certificate that is not a CA",
    next: "give the certificate that signed it, in cfssl's naming ca.pem",
  },
  E_CA_KEY_ABSENT: {
    title: "a certificate must be signed but the CA's key is not available",
    next: "do this on a machine that has the CA's key, or copy that key to this machine for this run (ca-key.pem in .quorate/NAME/pki, or the file in `tls.ca.key`), or provide signed certificates",
  },
  E_CA_PASSPHRASE: {
    title: "the CA's key is encrypted and could not be opened",
    ...step(repeating`run the command again and give the right passphrase`),
  },
  E_KEY_MISMATCH: {
    title: "a key does not match its certificate",
    next: "give the key that the certificate was issued for",
  },
  E_KEY_ALGORITHM: {
    title: "members have keys of another algorithm than the cluster file names",
    next: "renew their certificates, or remove `tls.algorithm`",
  },
  E_KEY_KIND: { title: "quorate cannot sign with this kind of key", next: "use an RSA, ECDSA or Ed25519 key" },
  E_KEY_ENCRYPTED: { title: "a member's key is encrypted", next: "decrypt it with `openssl pkey -in OLD -out NEW`" },
  E_KEY_MODE: {
    title: "a private key can be read by others",
    next: "make the key file readable by its owner alone: chmod 0600",
  },
  E_PLAINTEXT: {
    title: "clients are still served without TLS",
    ...step(byHand`give every client https:// endpoints, then run ${quorate("up", "--close-plaintext")}`),
  },
  E_TLS_SWITCH: {
    title: "the cluster cannot be switched to or from TLS in its current state",
    next: "set `tls` in the cluster file back to its previous value",
  },
  E_CA_GIVEN: {
    title: "the CA was supplied by you, so quorate replaces it only on request",
    ...step(
      byHand`run ${quorate("certs", "rotate-ca", "--replace-supplied")}, or name the new CA's files under \`tls.ca\` and run ${quorate("up")}`,
    ),
  },
  E_CA_NONE: { title: "the cluster has no CA yet", ...step(byHand`run ${quorate("up")} first`) },
  E_CA_UNKNOWN: {
    title: "a CA that a member trusts is missing from the records",
    next: "bring back the pki directory beside the cluster file",
  },
  E_CA_WAITS: {
    title: "the CA rotation is not finished",
    ...step(byHand`resolve what it waits for, and run ${quorate("up")} again`),
  },
  E_CUT_OFF: {
    title: "a member or quorate could not open a new connection",
    next: "correct the certificate or the setting that is named",
  },
  E_PEER_PORTS_OPEN: {
    title: "the peer ports will accept every certificate of the CA",
    next: "to keep them closed, supply certificates with one common name, and write that as `tls.peer-name`",
  },
  E_TRUST_UNPROVEN: {
    title: "a TLS handshake with new certificates has failed",
    ...step(byHand`correct the reported error, and run ${quorate("up")} again; both CAs are trusted until then`),
  },
  E_REVOKE_UNKNOWN: {
    title: "no certificate with that name or serial is known",
    ...step(byHand`${quorate("certs")} shows every certificate with its name; --json shows serials`),
  },
  E_REVOKE_NEEDED: { title: "a certificate cannot be revoked", next: "replace it, or its CA" },
  E_STILL_CONNECTED: {
    title: "the holder of a revoked key may still have access",
    ...step(byHand`resolve the cause`, again),
  },
  E_REVOCATION_OFF: {
    title: "quorate does not manage this cluster's CRL",
    next: "check `tls.revocation` and `client-crl-file` in the cluster file",
  },
  E_LIST_FOREIGN: {
    title: "a host has a CRL that is not in this machine's records",
    next: "restore `.quorate/NAME/pki` as it was when the CRL was issued",
  },
  E_CLIENT_CUT_OFF: {
    title: "a known client is left without an endpoint or access",
    next: "export the client's endpoints and certificates again, as docs/clients.md describes, or give the client's etcd user access",
  },
  E_CLIENT_OUTDATED: {
    title: "a known client is out of date",
    next: "export the client's endpoints and certificates again, as docs/clients.md describes, and copy the files to the client's hosts",
  },
  E_CLIENT_UNFIT: {
    title: "quorate must not change a listed client as it is",
    next: "correct the reported problem on the client's host, or remove that host from `clients` in the cluster file",
  },
  E_FULL_ACCESS: {
    title: "a certificate would open all keys to somebody who does not need them",
    next: "enable etcd's authentication, as docs/clients.md describes",
  },
  E_WEAK_ROLES: {
    title: "this version of etcd would not keep a new user or key within its roles",
    next: "upgrade etcd to the newest patch of its minor version, or write `accept-weak-roles: true` under `auth`",
  },
  E_CLIENT_UNSEEN: { title: "a listed client could not be checked", next: "bring its host back" },
  E_CLIENT_WAITS: {
    title: "a change waits, since it would harm a listed client",
    ...step(byHand`update that client`, again),
  },
  E_CLIENT_ROUTE: {
    title: "a listed client's host cannot connect to a new endpoint",
    ...step(byHand`open the members' client port for that host`, again),
  },
  E_CLIENT_FAILED: {
    title: "a listed client has failed after a change",
    ...step(byHand`read its log on that host, correct the cause`, joined(", and ", byHand`run ${quorate("up")}`)),
  },
  E_LAST_API_SERVER: {
    title: "only one API server is known to be ready",
    ...step(byHand`bring another API server back, or accept the pause with ${quorate("up", "--accept-downtime")}`),
  },
  E_CLIENTS_REFUSED: {
    title: "a change will refuse clients that are served now",
    next: "give every client a certificate and an https URL first",
  },
  E_CRL_NOT_IN_FORCE: {
    title: "a revocation does not reach every member",
    next: "correct what keeps the member from getting the CRL or from being restarted",
  },
  E_CRL_DROPPED: {
    title: "a change makes revoked certificates valid again",
    next: "remove `revocation: false` from the cluster file, or change the CA first",
  },
  E_CERT_DUE: {
    title: "a certificate expires soon and quorate cannot renew it",
    next: "ask the certificate's issuer to renew it, or copy the CA's private key to this machine so that quorate can renew it",
  },
  E_CERT_REFUSED: {
    title: "this machine's certificate gives no access",
    next: "get a new certificate for this machine from whoever has the CA's key",
  },
  E_CERT_EXPIRED: { title: "a certificate has expired", next: "have it renewed, or correct this machine's clock" },
  E_CERT_NOT_YET_VALID: {
    title: "a certificate is not valid yet",
    next: "correct this machine's clock, or wait until the named time",
  },
  E_CERT_USAGE: {
    title: "a certificate lacks a required key usage",
    next: "have it issued with the extended key usages serverAuth and clientAuth",
  },
  E_CERT_NAMES: {
    title: "a certificate is not valid for an address",
    next: "have it reissued with the named address among its subject alternative names",
  },
  E_CERT_WEAK: {
    title: "a certificate or key is too weak",
    next: "have it reissued with RSA of at least 2048 bits or ECDSA, signed with SHA-256 or better",
  },
  E_CERT_CHAIN: {
    title: "a certificate was not issued by the CA",
    next: "give the CA that signed it, with all intermediates up to the root",
  },
  E_CERT_LIFETIME: { title: "a certificate would outlive its CA", next: "request fewer days" },
  E_TLS_EXISTS: {
    title: "a certificate file of that name already exists",
    next: "choose another directory, or move the old file away",
  },
  E_CSR: { title: "invalid certificate request", next: "create the request again on the host" },
  E_CFSSL: { title: "a cfssl file has an invalid or unsupported value", next: "correct the named field" },
  E_CLIENT_NAME: { title: "a client certificate cannot be issued under this name", next: "choose another name" },
});
