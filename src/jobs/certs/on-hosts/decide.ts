/** Which certificates are signed again, for how long, and which members are started. Pure. */
import type { X509Certificate } from "node:crypto";
import { fingerprintOf, validityOf } from "../../../adapters/pki/pem.ts";
import { validityFor, type Validity } from "../../../adapters/pki/validity.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { nameOf } from "../../connect/discovery/discovered-member.ts";
import { isShelved } from "../../connect/discovery/find-member.ts";
import { programs } from "./clients.ts";
import {
  areSame,
  dayMs,
  endOf,
  fileAt,
  isOfClient,
  keptMark,
  leavesOn,
  placeOf,
  predecessorsOf,
  recentRenewalOf,
  stateByDates,
  succeeds,
  unusedLeavesOn,
  type Leaf,
} from "./leaves.ts";
import { namedLeaves } from "./named-files.ts";
import { demandKnownRevocations, demandNoKeeper, demandTimelyClocks, demandValidCa } from "./refusals.ts";
import type { CertificateState, ClientRestart, FileRenewal } from "./report.ts";
import { selfMadeLeft } from "./self-made.ts";
import type { HostSurvey } from "./survey.ts";

export interface RenewalChoice {
  /** Members or hosts. Default: all. */
  readonly members?: readonly string[] | undefined;
  /** Renew certificates that are not due too. */
  readonly force?: boolean | undefined;
  /** Files with other leaves of the members' CAs, which then count like those in use: PATH, or HOST:PATH. */
  readonly also?: readonly string[] | undefined;
}

export interface Renewal {
  readonly leaf: Leaf;
  readonly validity: Validity;
  readonly lifetime: FileRenewal["lifetime"];
  /** What an earlier run has made of the same certificate. */
  readonly successor?: X509Certificate;
  /** The leaf is renewed only as a copy of this one. */
  readonly original?: Leaf;
}

export interface Decision {
  readonly renewals: readonly Renewal[];
  readonly starts: readonly HostSurvey[];
  /** kubelet starts their members. */
  readonly awaited: readonly HostSurvey[];
  readonly restarts: readonly ClientRestart[];
  readonly left: readonly string[];
}

const leastDays = 365;

const whyUnsigned: Partial<Record<CertificateState, string>> = {
  revoked: "it is revoked. Have its issuer make one for a new key",
  "other-ca": "no CA of the members has signed it. Ask its issuer",
  "is-ca": "it is a CA, and quorate replaces none",
};

export const memberNameOn = ({ name, found }: HostSurvey): string => (found ? nameOf(found.member) : name);

/** @throws QuorateError E_USAGE, and those of refusals.ts */
export function decideRenewal(hosts: readonly HostSurvey[], choice: RenewalChoice, now: number): Decision {
  const chosen = chosenHosts(hosts, choice);
  chosen.forEach(demandNoKeeper);
  const isChosen = ({ host }: Leaf): boolean => chosen.includes(host);
  const used = leavesOn(hosts, now);
  const unused = unusedLeavesOn(hosts, now);
  const named = namedLeaves(choice.also ?? [], chosen, unused);
  const originals = [...used, ...named];
  const isForced = choice.force === true;
  const renewals: Renewal[] = [];
  const left = chosen.flatMap((host) => selfMadeLeft(host, isForced, now));
  for (const leaf of originals.filter(isChosen)) {
    demandValidCa(leaf, now);
    if (!isForced && leaf.state !== "revoked" && stateByDates(leaf.certificate, now) === "valid") continue;
    const renewal = renewalOf(leaf, isForced ? [] : [...used, ...unused], now);
    const why = whyUnsigned[leaf.state] ?? (isForced ? undefined : whyUseless(renewal));
    if (why === undefined) renewals.push(renewal);
    else left.push(`${placeOf(leaf)} is not renewed: ${why}.`);
  }
  const unnamed = unused.filter((leaf) => isChosen(leaf) && !named.includes(leaf) && !(leaf.state in whyUnsigned));
  const copies = unnamed.flatMap((leaf) => renewalOfCopy(leaf, originals, renewals) ?? []);
  if (renewals.length + copies.length > 0) {
    hosts.forEach(demandKnownRevocations);
    demandTimelyClocks(hosts);
  }
  const starts = chosen.filter((host) => needsStart(host, used, now));
  const renewed = renewals.map(({ leaf }) => leaf);
  const affected = chosen.filter((host) => renewed.some((leaf) => leaf.host === host && leaf.uses.length > 0));
  const stopped = affected.filter((host) => !starts.includes(host)).flatMap(stoppedMember);
  return {
    renewals: hosts.flatMap((host) => [...renewals, ...copies].filter(({ leaf }) => leaf.host === host)),
    starts,
    awaited: affected.filter(({ awaitsKubelet }) => awaitsKubelet === true),
    restarts: clientRestarts(used.filter(isChosen), renewed, now),
    left: [...left, ...stopped, ...chosen.flatMap(failedClients)],
  };
}

/** A copy gets what its original gets in this run, or has got in an earlier one. */
function renewalOfCopy(leaf: Leaf, originals: readonly Leaf[], renewals: readonly Renewal[]): Renewal | undefined {
  const shared = renewals.find((renewal) => areSame(renewal.leaf, leaf) || succeeds(renewal.leaf, leaf));
  if (shared !== undefined) return { ...shared, leaf, original: shared.leaf };
  const original = originals.find((one) => one.state === "valid" && succeeds(one, leaf));
  return original && { ...followerOf(leaf, original), original };
}

const followerOf = (leaf: Leaf, { certificate }: Leaf): Renewal => ({
  leaf,
  successor: certificate,
  validity: validityOf(certificate),
  lifetime: "copy",
});

function chosenHosts(hosts: readonly HostSurvey[], { members }: RenewalChoice): readonly HostSurvey[] {
  if (members === undefined) return hosts;
  const isNamed = (host: HostSurvey, name: string): boolean => name === host.name || name === memberNameOn(host);
  const stranger = members.find((name) => !hosts.some((host) => isNamed(host, name)));
  if (stranger !== undefined)
    throw new QuorateError("E_USAGE", `no member ${stranger} was found on these hosts`, {
      expected: hosts.map(memberNameOn).join(", "),
      next: "name one of these, and write --ssh before each host",
    });
  return hosts.filter((host) => members.some((name) => isNamed(host, name)));
}

/** @param others a copy of the leaf may have been renewed among these */
function renewalOf(leaf: Leaf, others: readonly Leaf[], now: number): Renewal {
  const renewed = others.find((other) => other.state === "valid" && succeeds(other, leaf));
  if (renewed !== undefined) return followerOf(leaf, renewed);
  const { notBefore, notAfter } = validityOf(leaf.certificate);
  const days = Math.round((notAfter.getTime() - notBefore.getTime()) / dayMs);
  const validity = validityFor(Math.max(days, leastDays), now);
  const caEnd = Math.min(...leaf.issuers.map(endOf));
  if (caEnd < validity.notAfter.getTime())
    return { leaf, validity: { ...validity, notAfter: new Date(caEnd) }, lifetime: "until-ca" };
  return { leaf, validity, lifetime: days < leastDays ? "one-year" : "as-before" };
}

function whyUseless({ leaf, validity }: Renewal): string | undefined {
  if (leaf.state === "not-yet-valid") return "it is not valid yet. Check the clocks, or add --force";
  if (validity.notAfter.getTime() > endOf(leaf.certificate)) return undefined;
  return `its CA ends on ${validity.notAfter.toISOString().slice(0, 10)}. Renew the CA first`;
}

/** A member that was stopped while its certificates were valid is down for another reason. */
function needsStart(host: HostSurvey, leaves: readonly Leaf[], now: number): boolean {
  const { found } = host;
  if (found?.member.supervisor.kind !== "unit" || found.member.process !== undefined || isShelved(found)) return false;
  const own = leaves.filter((leaf) => leaf.host === host && leaf.uses.some((use) => !isOfClient(use)));
  const staysUnusable = ({ state, certificate }: Leaf): boolean =>
    state === "revoked" || (state in whyUnsigned && endOf(certificate) < now);
  if (own.length === 0 || own.some(staysUnusable)) return false;
  return found.observed.service.state === "failed" || own.some((leaf) => hadExpired(leaf, now));
}

/** Also for a day after its renewal, since that run may have been killed before the start. */
function hadExpired(leaf: Leaf, now: number): boolean {
  if (leaf.state === "expired") return true;
  const renewedAt = recentRenewalOf(leaf, now);
  return renewedAt !== undefined && Math.max(...predecessorsOf(leaf).map(endOf)) <= renewedAt;
}

function stoppedMember({ found, awaitsKubelet }: HostSurvey): string[] {
  if (awaitsKubelet === true) return [];
  if (found === undefined || found.member.process !== undefined || found.observed.service.state === "starting")
    return [];
  return [`${nameOf(found.member)} stays stopped, so no connection checks its certificates.`];
}

export const fileRenewalOf = ({ leaf, original, validity, lifetime }: Renewal): FileRenewal => ({
  host: leaf.host.name,
  path: leaf.file.real,
  uses: leaf.uses,
  ...(original !== undefined && { copyOf: placeOf(original) }),
  kept: leaf.file.real + keptMark + fingerprintOf(leaf.certificate),
  oldNotAfter: validityOf(leaf.certificate).notAfter.toISOString(),
  notAfter: validity.notAfter.toISOString(),
  lifetime,
});

/** A plain restart also restarts the units that require this one, such as Docker with all its containers. */
const restartAlone = (unit: string): string => `systemctl restart --job-mode=ignore-requirements ${adviceWord(unit)}`;

/**
 * What makes the clients load their renewed certificates. A running kube-apiserver needs nothing.
 * A file that was renewed within a day counts too, since that run may have been killed before it named the restart.
 * @param leaves those in use on the hosts that were chosen
 */
function clientRestarts(leaves: readonly Leaf[], renewed: readonly Leaf[], now: number): ClientRestart[] {
  return leaves.flatMap((leaf) => {
    const { host, file } = leaf;
    const mayBeDone = !renewed.includes(leaf);
    if (mayBeDone && recentRenewalOf(leaf, now) === undefined) return [];
    const loaded = host.clients.filter(
      ({ use, cert, isRunning }) => use === "flannel" && isRunning === true && fileAt(host, cert)?.real === file.real,
    );
    return loaded.map(({ use, unit }) => {
      // A process that somebody has started by hand may be in the control group of another service, such as sshd's.
      const isOwnUnit = unit !== undefined && host.clients.some((one) => one.unit === unit && one.isRunning !== true);
      return { host: host.name, program: programs[use], ...(isOwnUnit && { command: restartAlone(unit) }), mayBeDone };
    });
  });
}

/** @returns a sentence for each client that systemd has given up */
const failedClients = ({ name, clients }: HostSurvey): string[] =>
  clients.flatMap(({ use, unit, hasFailed }) => {
    if (hasFailed !== true || unit === undefined) return [];
    const [client, command] =
      use === "flannel"
        ? ["flanneld", restartAlone(unit)]
        : ["The API server", `systemctl restart ${adviceWord(unit)}`];
    return [`${client} on ${name} has failed. Once etcd serves, run \`${command}\` there.`];
  });
