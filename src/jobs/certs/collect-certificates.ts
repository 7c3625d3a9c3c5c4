/** Every certificate of a cluster, wherever it is: in the operator's store, on the hosts, and on the wire. */
import type { X509Certificate } from "node:crypto";
import { trustPaths } from "../../engine/observe/question.ts";
import { judgeAll } from "../../engine/observe/observe.ts";
import type { HostObservation } from "../../adapters/host/host.ts";
import { chainTo, signs } from "../../adapters/pki/chain.ts";
import { factsOf } from "../../adapters/pki/inspect.ts";
import { pkiFolder } from "../../adapters/pki/files.ts";
import { issuedClients } from "../../adapters/pki/issued-clients.ts";
import { peerDialler } from "../../adapters/pki/peer-dialler.ts";
import { issuedMembers, type MemberCertificate } from "../../adapters/pki/issued-members.ts";
import { leafIn, readableCertificates } from "../../adapters/pki/leaf-certificate.ts";
import { certificatesIn, commonNameOf } from "../../adapters/pki/pem.ts";
import { readRevocations, type RevokedCertificate } from "../../adapters/pki/revocation-record.ts";
import { servedCertificate } from "../../adapters/pki/served.ts";
import { readCertificateFile } from "../../adapters/pki/supplied-pem.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { here, needsAttention, otherRoot, type CertificateRow, type Certificates } from "./certificate-rows.ts";
import { peopleRemarks } from "./people-remarks.ts";
import { acceptingMembers, pendingRemarks } from "./enforcement.ts";
import { withCurrentRecords } from "../../engine/apply/exchange-records.ts";
import { observeHosts, type Hosts } from "../run/survey/observe-hosts.ts";
import { textOn } from "../../engine/observe/observation.ts";
import type { Endpoint, MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { World } from "../../world/world.ts";
import { certificateNameOf } from "../../cluster-file/clients/every-kind.ts";
import { observeClients } from "../../engine/observe/clients/observe-clients.ts";
import { clientHostsIn } from "../../engine/plan/clients/client-hosts.ts";
import type { ClientHost } from "../../engine/plan/clients/client-host.ts";

/** One PEM text and where it was seen. */
export interface FoundCertificate {
  readonly use: string;
  readonly place: string;
  readonly pem: string;
}

interface Findings {
  readonly certificates: FoundCertificate[];
  readonly remarks: string[];
}

/** Milliseconds for one listener to show its certificate. */
const dialDeadline = 3_000;

/** Every certificate that can be seen now, one row each. Hosts and listeners that do not answer are in the remarks. */
export async function collectCertificates(spec: Spec, world: World): Promise<Certificates> {
  const { certificates, remarks, hosts } = await findCertificates(spec, world);
  const trusted = [await world.authority.trusted(), world.authority.trustedByPeers?.()];
  const trustedCertificates = [
    ...trusted.flatMap((pem) => (pem === undefined ? [] : certificatesIn(pem, "ca"))),
    ...(world.shared?.successors() ?? []),
  ];
  const rows = merge(certificates, trustedCertificates, world.clock.now());
  const { revoked, list } = readRevocations(pkiFolder(spec));
  const crlRemarks =
    list === undefined
      ? []
      : [
          `CRL: number ${list.number}, ${list.serials.length} serial${list.serials.length === 1 ? "" : "s"}, until ${list.to.slice(0, 10)}`,
        ];
  const accepting = revoked.length === 0 ? () => [] : await acceptingMembers(spec, world, hosts);
  const pending = revoked.filter(
    ({ serial, ends }) => accepting(serial).length > 0 && (ends === undefined || Date.parse(ends) > world.clock.now()),
  );
  const replaced = merge(await replacedClients(spec), trustedCertificates, world.clock.now())
    .map((row) => withRevocation(row, revoked, pending))
    .filter((row) => isListed(row, world.clock.now()));
  const current = rows.map((row) => withRevocation(row, revoked, pending));
  const ofPeople = await peopleRemarks(spec, world, current);
  const ofClients = current.filter((row) => isLeftBehind(row) && !ofPeople.has(row.serial)).map(leftBehindRemark);
  const issuedRemarks = [
    ...ofPeople.values(),
    ...ofClients,
    ...replaced.filter((row) => row.revoked === undefined).map(replacedRemark),
  ];
  return {
    rows: [...current, ...replaced],
    remarks: [...remarks, ...issuedRemarks, ...pendingRemarks(spec, pending, accepting), ...crlRemarks],
  };
}

/** A certificate is listed once for each place. Its first use is the one that names it. */
export const findCertificates = (spec: Spec, world: World): Promise<Findings & { readonly hosts: Hosts }> =>
  withCurrentRecords({ spec, world }, () => findByRecords(spec, world));

async function findByRecords(spec: Spec, world: World): Promise<Findings & { readonly hosts: Hosts }> {
  const [stored, hosts, wire, clients] = await Promise.all([
    inStore(spec, world),
    onHosts(spec, world),
    onTheWire(spec, world),
    onClients(spec, world),
  ]);
  // quorate's login at kubeadm's etcd is a copy of a node's.
  const inFiles = platformKeeps(spec, "certificates")
    ? [...hosts.certificates, ...stored]
    : [...stored, ...hosts.certificates];
  return {
    certificates: [...inFiles, ...wire.certificates, ...clients.certificates],
    remarks: [...hosts.remarks, ...wire.remarks, ...clients.remarks],
    hosts: hosts.hosts,
  };
}

/** quorate has issued it to a client, and has dropped its CA since. */
const isLeftBehind = (row: CertificateRow): boolean =>
  needsAttention(row) &&
  row.chain === undefined &&
  row.use.startsWith("client ") &&
  row.use !== "client root" &&
  row.places.every((place) => place === here);

const leftBehindRemark = ({ use, issuer }: CertificateRow): string =>
  `${use}: the members no longer trust its CA (${issuer}); issue a new certificate, or revoke this one if the client is gone`;

/** A client uses its old certificate until somebody gives it the new file, which quorate sees only on listed hosts. */
const replacedClients = async (spec: Spec): Promise<FoundCertificate[]> =>
  (await issuedClients(spec))
    .filter(({ isCurrent, name }) => !isCurrent && !spec.clients?.some(({ kind }) => certificateNameOf(kind) === name))
    .map(({ name, cert }) => ({ use: `client ${name} (replaced)`, place: here, pem: cert }));

/** A replaced certificate that members may accept. A person's also stays once it is revoked, to show who is shut out. */
function isListed({ revoked, chain, notAfter, usages }: CertificateRow, now: number): boolean {
  const matters = revoked === undefined || revoked.pending === true || usages.includes("documentSigning");
  return matters && chain !== undefined && Date.parse(notAfter) >= now;
}

function replacedRemark({ use, notAfter, serial }: CertificateRow): string {
  return `${use}: serial ${serial} may still be in use; give the client its new certificate before ${notAfter.slice(0, 10)}`;
}

function withRevocation(
  row: CertificateRow,
  revoked: readonly RevokedCertificate[],
  pending: readonly RevokedCertificate[],
): CertificateRow {
  const entry = revoked.find(({ serial }) => serial === row.serial);
  if (entry === undefined) return row;
  return { ...row, revoked: { at: entry.at, reason: entry.reason, ...(pending.includes(entry) && { pending: true }) } };
}

/** This machine's copy is then of no use to anybody, and its end is no reason for an alert. */
function isRenewedElsewhere(member: string, pem: string, issued: readonly MemberCertificate[]): boolean {
  const [stored] = readableCertificates(pem);
  const isLater = ({ name, leaf }: MemberCertificate): boolean =>
    name === member && leaf.subject === stored?.subject && Date.parse(leaf.validFrom) > Date.parse(stored.validFrom);
  return issued.some(isLater);
}

async function inStore(spec: Spec, { authority, shared, clock }: World): Promise<FoundCertificate[]> {
  const certificates: FoundCertificate[] = [];
  const note = (use: string, pem: string | undefined): void => {
    if (pem !== undefined) certificates.push({ use, place: here, pem });
  };
  const issued = shared === undefined ? [] : await issuedMembers(pkiFolder(spec));
  note("ca", await authority.trusted());
  note("ca", authority.trustedByPeers?.());
  for (const { name } of spec.members) {
    const supplied = spec.tls?.supplied?.[name];
    if (supplied !== undefined) {
      note(`${name} server`, readCertificateFile(supplied.cert));
      continue;
    }
    const files = (await authority.stored(name))?.files ?? [];
    for (const use of ["server", "peer"] as const) {
      const file = files.find((candidate) => candidate.name === `${use}.pem`);
      const pem = file && Buffer.from(await file.bytes()).toString("utf8");
      if (pem !== undefined && !isRenewedElsewhere(name, pem, issued)) note(`${name} ${use}`, pem);
    }
  }
  const client = await authority.storedClient();
  note(
    platformKeeps(spec, "certificates") ? "copy of healthcheck-client" : `client ${client?.person?.name ?? "root"}`,
    client?.cert,
  );
  const cas = [...readableCertificates(await authority.trusted()), ...(shared?.successors() ?? [])];
  for (const pem of shared?.rootCertificates() ?? []) {
    const { issuers = [], notAfter = 0 } = leafIn(pem, cas, clock.now()) ?? {};
    if (issuers.length > 0 && notAfter >= clock.now()) note(otherRoot, pem);
  }
  note("peer probe", client?.probe?.cert);
  for (const { name, cert, isCurrent } of await issuedClients(spec)) if (isCurrent) note(`client ${name}`, cert);
  return certificates;
}

async function onHosts(spec: Spec, world: World): Promise<Findings & { readonly hosts: Hosts }> {
  const hosts = await observeHosts(spec, world);
  const unreachable = Object.entries(hosts).flatMap(([name, host]) =>
    host.reach === "unreachable" ? [`${name}: ${host.error.message}`] : [],
  );
  const wrong = Object.entries(judgeAll(spec, world, hosts, world.clock.now())).flatMap(([name, { reasons }]) =>
    reasons.map((reason) => `${name}: ${reason}`),
  );
  return {
    certificates: spec.members.flatMap((member) => ofHost(spec, member, hosts[member.name])),
    remarks: [...unreachable, ...wrong],
    hosts,
  };
}

async function onClients(spec: Spec, world: World): Promise<{ certificates: FoundCertificate[]; remarks: string[] }> {
  const observed = await observeClients({ spec, world });
  const certificates = Object.entries(observed.clients?.hosts ?? {}).flatMap(([name, seen]) => {
    const pem = seen.state === "unknown" ? undefined : seen.used.certificate?.pem;
    return pem === undefined ? [] : [{ use: `client ${name}`, place: name, pem }];
  });
  return { certificates, remarks: clientHostsIn(observed)?.map(clientRemark) ?? [] };
}

function clientRemark({ name, state, why, notAfter, endpoints }: ClientHost): string {
  if (state === "unknown") return `${name}: ${why}`;
  const certificate = notAfter === undefined ? "no certificate was found" : `expires ${notAfter.slice(0, 10)}`;
  return `${name}: ${certificate}; endpoints ${endpoints?.join(", ") ?? "unknown"}`;
}

function ofHost(spec: Spec, member: MemberSpec, host: HostObservation | undefined): FoundCertificate[] {
  const { texts } = trustPaths(spec, member);
  const paths = {
    ca: texts.ca,
    [`${member.name} server`]: texts.server,
    [`${member.name} peer`]: texts.peer,
    [`${member.name} healthcheck-client`]: texts.healthcheck,
    [`${member.name} apiserver-etcd-client`]: texts.apiServer,
  };
  return Object.entries(paths).flatMap(([use, path]) => {
    const pem = path === undefined ? undefined : textOn(host, path);
    return pem === undefined ? [] : [{ use, place: `on ${member.name}`, pem }];
  });
}

async function onTheWire(spec: Spec, world: World): Promise<{ certificates: FoundCertificate[]; remarks: string[] }> {
  const client = await world.authority.storedClient();
  const probe = peerDialler(spec, client, world.authority);
  const listeners = spec.members.flatMap((member): [string, Endpoint, typeof probe, World["through"]][] => [
    [`${member.name} server`, member.client, client, world.through],
    [`${member.name} peer`, member.peer, probe, world.peerThrough ?? world.through],
  ]);
  const looks = await Promise.all(
    listeners.map(async ([use, { address, port, url }, identity, through]) => ({
      use,
      url,
      isStranger: identity?.isStranger === true,
      served: await servedCertificate(address, port, identity, dialDeadline, await pathTo(through, address, port)),
    })),
  );
  return {
    certificates: looks.flatMap(({ use, url, served }) =>
      served.chain.length === 0 ? [] : [{ use, place: url, pem: served.chain.join("\n") }],
    ),
    remarks: looks.flatMap(({ url, served, isStranger }) =>
      served.reason === undefined || (isStranger && served.isRefused === true) ? [] : [`${url}: ${served.reason}`],
    ),
  };
}

/** A local socket that leads to the listener. undefined: connect directly, which fails if there is no route. */
const pathTo = async (through: World["through"], host: string, port: number): Promise<string | undefined> =>
  through?.({ host, port }).catch(() => undefined);

/** One row per certificate, by its fingerprint. In a PEM text with a leaf, the others only complete the chain. */
function merge(
  certificates: readonly FoundCertificate[],
  trustedCertificates: readonly X509Certificate[],
  now: number,
): CertificateRow[] {
  const rows = new Map<string, CertificateRow>();
  for (const { use, place, pem } of certificates) {
    const all = certificatesIn(pem, place);
    const [leaf, ...between] = all;
    for (const certificate of use === "ca" ? all : leaf === undefined ? [] : [leaf]) {
      const facts = factsOf(certificate, now);
      const known = rows.get(facts.fingerprint);
      const anchor = trustedCertificates.some(({ fingerprint256 }) => fingerprint256 === certificate.fingerprint256);
      const chain = (
        anchor ? chainOfCa(certificate, trustedCertificates) : chainTo(trustedCertificates, certificate, between)
      )?.map(commonNameOf);
      const places = [...new Set([...(known?.places ?? []), place])];
      rows.set(facts.fingerprint, { use, chain, ...known, ...facts, places });
    }
  }
  return [...rows.values()];
}

/** A trusted CA may be an intermediate, whose chain goes on to a root in the same file. */
function chainOfCa(ca: X509Certificate, trusted: readonly X509Certificate[]): X509Certificate[] {
  const roots = trusted.filter((one) => signs(one, one));
  return signs(ca, ca) ? [ca] : (chainTo(roots, ca, trusted) ?? [ca]);
}
