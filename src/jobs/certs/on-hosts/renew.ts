import { randomUUID } from "node:crypto";
import { resolve } from "node:path";
import type { Host } from "../../../adapters/host/host.ts";
import { commonSkew } from "../../../base/tls/clock-skew.ts";
import { signAgain } from "../../../adapters/pki/sign-again.ts";
import { holderOf, takeLock } from "../../../engine/apply/lock.ts";
import { withBoundCallbacks } from "../../../world/access.ts";
import { repairsState } from "../../connect/machines/on-machine.ts";
import { obtainConsent } from "../../run/consent.ts";
import { demandKey, findCaKeys, type CaKeys } from "./ca-keys.ts";
import { checkRenewal } from "./check.ts";
import { decideRenewal, fileRenewalOf, memberNameOn, type Decision, type Renewal } from "./decide.ts";
import { leavesOn } from "./leaves.ts";
import { listingOf } from "./listing.ts";
import { onNamedHosts, type NamedHosts } from "./named-hosts.ts";
import { skewsOn } from "./refusals.ts";
import type { FileRenewal, HostCertificate, RenewalPlan, RenewalResult } from "./report.ts";
import { demandNotAborted, type RenewalRun, type RenewOnHostsOptions } from "./run.ts";
import { readBytesOn } from "./survey.ts";

/**
 * Sign the due certificates of a cluster that others built again, in their files, and start members that had failed.
 * @throws QuorateError E_CA_KEY_ABSENT, E_KEY_MISMATCH, E_CERT_EXPIRED, E_KUBEADM, E_LOCKED and others before any
 * change; E_NOT_SERVING when a check fails afterwards
 */
export function renewCertificatesOnHosts(given: RenewOnHostsOptions): Promise<RenewalResult> {
  const options = withBoundCallbacks(given);
  return onNamedHosts(options, async (hosts) => {
    const now = Date.now() + commonSkew(skewsOn(hosts.surveys));
    const decision = decideRenewal(hosts.surveys, options, now);
    const hasWork = decision.renewals.length + decision.starts.length > 0;
    const keys: CaKeys = hasWork ? await readKeys(hosts, decision, options, now) : new Map();
    const run = { options, command: options.command ?? "library: renewCertificatesOnHosts", hosts, decision, keys };
    const plan = planOf(run, now);
    options.onEvent?.({ type: "renewal-planned", plan });
    const outcome = plan.left.length === 0 ? "done" : "degraded";
    if (!hasWork) return { outcome, plan, checks: [] };
    if (options.dryRun === true) return { outcome: "planned", plan, checks: [] };
    const text = plan.renewals.length > 0 ? "Renew these certificates?" : "Start these members?";
    await obtainConsent(options, { cluster: options.ssh.join(", "), text, plan: undefined, needsName: false });
    await replaceUnderLock(run);
    if (plan.starts.length > 0) await (await import("./start.ts")).startMembers(run);
    return { outcome, plan, checks: await checkRenewal(run) };
  });
}

const readKeys = (
  hosts: NamedHosts,
  { renewals }: Decision,
  options: RenewOnHostsOptions,
  now: number,
): Promise<CaKeys> =>
  findCaKeys([...leavesOn(hosts.surveys, now), ...renewals.map(({ leaf }) => leaf)], {
    hosts: hosts.surveys,
    files: (options.caKeys ?? []).map((path) => resolve(options.cwd ?? ".", path)),
    passphrase: options.passphrase,
    read: (name, path) => readBytesOn(hosts.host(name), path),
  });

function planOf({ hosts, decision, keys, options }: RenewalRun, now: number): RenewalPlan {
  const { unknown, remarks, others, otherLeaves } = listingOf(hosts.surveys, now);
  const renewals = decision.renewals.map(fileRenewalOf);
  // A copy that gets the certificate of an earlier run needs no key.
  const signed = decision.renewals.filter(
    ({ original, successor }) => original === undefined || successor === undefined,
  );
  const stays = (row: HostCertificate): boolean =>
    !renewals.some(({ host, path }) => host === row.host && path === row.path);
  const isWanted = ({ state }: HostCertificate): boolean =>
    options.force === true || state === "due" || state === "expired";
  return {
    renewals,
    starts: decision.starts.map(memberNameOn),
    awaited: decision.awaited.map(memberNameOn),
    restarts: decision.restarts,
    caKeys: [...new Set(signed.map(({ leaf }) => demandKey(keys, leaf).place))],
    left: [...hosts.unreachable, ...unknown, ...decision.left],
    remarks,
    others: others.filter(stays),
    otherLeaves: otherLeaves.filter((row) => stays(row) && isWanted(row)),
  };
}

/** It is the lock that repairs of these members take. */
async function replaceUnderLock(run: RenewalRun): Promise<void> {
  const { hosts, decision, keys, command, options } = run;
  function lockable(name: string): Host {
    const supervisor = hosts.surveys.find((one) => one.name === name)?.found?.member.supervisor;
    return hosts.host(name, repairsState(supervisor?.kind === "unit" ? supervisor.name : "certificates"));
  }
  demandNotAborted(run);
  const all = hosts.surveys.map(({ name }) => lockable(name));
  const lock = await takeLock(all, holderOf(command, randomUUID(), Date.now()));
  try {
    await replaceCertificates(decision.renewals, keys, lockable, (file) => {
      options.onEvent?.({ type: "certificate-renewed", ...file });
      demandNotAborted(run);
    });
  } finally {
    await lock.release();
  }
}

/**
 * Signs the certificates of a decision, and puts them in place.
 * One file after the other. Copies of one certificate stay copies. @throws QuorateError E_HOST_*, E_SSH_*
 */
export async function replaceCertificates(
  renewals: readonly Renewal[],
  keys: CaKeys,
  hostNamed: (name: string) => Host,
  onRenewed: (file: FileRenewal) => void,
): Promise<void> {
  const signed = new Map<string, string>();
  // After a kill, the next run recognizes a copy by the old file that is kept beside its original.
  const originalsFirst = renewals.toSorted(
    (a, b) => Number(a.original !== undefined) - Number(b.original !== undefined),
  );
  for (const renewal of originalsFirst) {
    const { leaf, original = leaf, validity, successor } = renewal;
    const { fingerprint256 } = original.certificate;
    const known = successor?.toString() ?? signed.get(fingerprint256);
    const certificate = known ?? (await signAgain(original.certificate, validity, demandKey(keys, original).key));
    signed.set(fingerprint256, certificate);
    const file = fileRenewalOf(renewal);
    const { host, path, kept } = file;
    await hostNamed(host).act([{ do: "replace-certificate", path, kept, sha256: leaf.file.sha256, certificate }]);
    onRenewed(file);
  }
}
