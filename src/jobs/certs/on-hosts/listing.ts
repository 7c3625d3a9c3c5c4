/** The surveys of hosts → the list of their certificates. Pure. */
import type { X509Certificate } from "node:crypto";
import type { PemFile } from "../../../adapters/host/host.ts";
import { factsOf } from "../../../adapters/pki/inspect.ts";
import {
  certificatesOf,
  distinctFiles,
  fileAt,
  leavesOn,
  originalOf,
  placeOf,
  stateByDates,
  unusedLeavesOn,
  type Leaf,
} from "./leaves.ts";
import type { ClientUse, HostCertificate, HostCertificates } from "./report.ts";
import { selfMadeOn } from "./self-made.ts";
import type { HostSurvey } from "./survey.ts";
import { nameOf, valueOf } from "../../connect/discovery/discovered-member.ts";
import { namesText } from "../../../base/errors/advice.ts";
import { refusalByKeeper } from "./refusals.ts";

/** A third of ten years is not soon. */
const soonDays = 120;

export function listingOf(hosts: readonly HostSurvey[], now: number): HostCertificates {
  const leaves = leavesOn(hosts, now);
  const certificates = hosts.flatMap((host) => rowsInUse(host, leaves, now));
  const isInUse = ({ host, file }: Leaf): boolean =>
    certificates.some((row) => row.host === host.name && row.path === file.real);
  const unused = unusedLeavesOn(hosts, now).filter((leaf) => !isInUse(leaf));
  function unusedRow(leaf: Leaf): HostCertificate {
    const original = originalOf(leaf, leaves);
    const row = rowOf(leaf.host, leaf.file, leaf.certificate, now);
    return original === undefined ? row : { ...row, copyOf: placeOf(original) };
  }
  const ofMembersCa = unused.filter(({ state }) => state !== "other-ca" && state !== "is-ca");
  const endsSoon = ({ state, daysLeft }: HostCertificate): boolean =>
    state === "expired" || (state === "due" && daysLeft < soonDays);
  const [refusal] = hosts.flatMap((host) => refusalByKeeper(host) ?? []);
  return {
    certificates,
    others: unused.map(unusedRow).filter(endsSoon),
    otherLeaves: ofMembersCa.map((leaf) => ({ ...unusedRow(leaf), state: leaf.state })),
    unknown: hosts.flatMap(unknownOn),
    remarks: hosts.filter((host) => lacksPath(host, "flannel")).map(flannelRemark),
    ...(refusal !== undefined && { keeper: `${refusal.message}: ${refusal.next}` }),
  };
}

const rowOf = (host: HostSurvey, file: PemFile, certificate: X509Certificate, now: number): HostCertificate => ({
  host: host.name,
  path: file.real,
  uses: [],
  state: stateByDates(certificate, now),
  ...factsOf(certificate, now),
});

function rowsInUse(host: HostSurvey, all: readonly Leaf[], now: number): HostCertificate[] {
  const row = (file: PemFile, certificate: X509Certificate, uses: HostCertificate["uses"]): HostCertificate => ({
    ...rowOf(host, file, certificate, now),
    uses,
  });
  const leaves = all.filter((leaf) => leaf.host === host);
  const caPaths = [...Object.values(host.trusted), ...host.clients.map(({ ca }) => ca)];
  const caFiles = distinctFiles(caPaths.flatMap((path) => fileAt(host, path) ?? []));
  return [
    ...leaves.map(({ file, certificate, uses, state }) => ({ ...row(file, certificate, uses), state })),
    ...selfMadeOn(host).map(({ file, certificate, use }) => row(file, certificate, [use])),
    ...caFiles.flatMap((file) => certificatesOf(file).map((ca) => row(file, ca, ["ca"]))),
  ];
}

function lacksPath({ clients }: HostSurvey, use: ClientUse): boolean {
  const own = clients.filter((client) => client.use === use);
  return own.length > 0 && own.every(({ cert }) => cert === undefined);
}

const flannelRemark = ({ name }: HostSurvey): string =>
  `flanneld on ${name} has a certificate whose path on that host is unknown, as in a container. If a file on the host has it, renew that with --also PATH.`;

function unknownOn(host: HostSurvey): string[] {
  const { name, found, clients, leaves, selfMade = [], trusted, crls } = host;
  const paths = new Set([...[...leaves, ...selfMade].map(({ path }) => path), ...Object.values(trusted)]);
  const unread = [...paths].filter((path) => path !== undefined && certificatesOf(fileAt(host, path)).length === 0);
  const sentences = unread.map((path) => `${name}:${path} is missing, or has no readable certificate.`);
  for (const { path, serials } of crls)
    if (serials === undefined) sentences.push(`The CRL ${name}:${path} cannot be read.`);
  if (found === undefined && clients.length === 0)
    sentences.push(`Neither etcd nor kube-apiserver was found on ${name}, and no flanneld with a certificate.`);
  const lacksFlags = found && (found.member.lacksFlags === true || Object.keys(found.member.flags).length === 0);
  if (lacksFlags === true) sentences.push(`The settings of etcd on ${name} cannot all be read while it is down.`);
  if (lacksPath(host, "api-server"))
    sentences.push(`The settings of kube-apiserver on ${name} show no --etcd-certfile on that host.`);
  return sentences;
}

/** `--initial-cluster` may have the names of replaced members, so it counts only where it has more than were named. */
export function unnamedMembers(hosts: readonly HostSurvey[], unreachable: number): string[] {
  const members = hosts.flatMap(({ found }) => found?.member ?? []);
  const lists = members.map(({ flags }) => new Set(valueOf(flags, "initial-cluster")?.match(/[^,=\s]+(?==)/g)));
  const longer = lists.find(({ size }) => size > members.length + unreachable) ?? [];
  const unread = [...longer].filter((name) => !members.some((member) => nameOf(member) === name));
  if (unread.length === 0) return [];
  return [`--initial-cluster also has ${namesText(unread)}, which were not read. Name each member's host with --ssh.`];
}
