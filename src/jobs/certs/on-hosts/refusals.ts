/** What prevents a renewal in place as a whole. Pure. */
import { posix } from "node:path";
import { clockFault, demandNoClockFault, type Skews } from "../../../base/tls/clock-skew.ts";
import { commonNameOf } from "../../../adapters/pki/pem.ts";
import { backDatedMilliseconds } from "../../../adapters/pki/validity.ts";
import { again, byHand, quorate, repeating } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { kubeadmCertificates } from "../../connect/discovery/pods.ts";
import { hasOwnUnit } from "../../connect/machines/on-machine.ts";
import { endOf, fileAt, placeOf, type Leaf } from "./leaves.ts";
import type { HostSurvey } from "./survey.ts";

/** Where something else renews the certificates. */
export function refusalByKeeper(host: HostSurvey): QuorateError | undefined {
  const { name, found } = host;
  if (found === undefined) return undefined;
  const { member } = found;
  const ofKubeadm = kubeadmCertificates(member);
  if (ofKubeadm !== undefined) {
    // kubeadm never upgrades a host that has only etcd, and renews nothing where the CA's key is missing.
    if (!hasControlPlane(host, ofKubeadm)) return undefined;
    return new QuorateError("E_KUBEADM", `kubeadm keeps the certificates of etcd on ${name}`, {
      next: "run `kubeadm certs renew all` on each such node, and restart the pods of its control plane",
    });
  }
  if (member.supervisor.kind === "static-pod")
    return new QuorateError("E_ADOPT_KEEPER", `etcd on ${name} runs in a pod, whose owner keeps its certificates`, {
      next: "renew them with the tool that has set the pod up",
    });
  if (hasOwnUnit(member))
    return new QuorateError("E_NEEDS_HOSTS", `quorate has installed the certificates on ${name} from a cluster file`, {
      remedies: [repeating`run the same command with that file, and without --ssh`],
    });
  return undefined;
}

/** The API server's own certificate shows it also while its manifest is moved away. */
const hasControlPlane = (host: HostSurvey, etcdCertificates: string): boolean =>
  host.clients.some(({ use }) => use === "api-server") ||
  fileAt(host, posix.join(etcdCertificates, "../apiserver.crt")) !== undefined;

/** @throws QuorateError E_KUBEADM, E_ADOPT_KEEPER, E_NEEDS_HOSTS */
export function demandNoKeeper(host: HostSurvey): void {
  const refusal = refusalByKeeper(host);
  if (refusal !== undefined) throw refusal;
}

/** @throws QuorateError E_CERT_EXPIRED */
export function demandValidCa(leaf: Leaf, now: number): void {
  const expired = leaf.issuers.find((ca) => endOf(ca) < now);
  if (expired === undefined) return;
  const message = `the CA "${commonNameOf(expired)}" expired on ${new Date(endOf(expired)).toISOString()}`;
  throw new QuorateError("E_CERT_EXPIRED", `${message}, so nothing that it signs is accepted`, {
    where: placeOf(leaf),
    remedies: [byHand`renew the CA first; ${quorate("doctor")} prints the steps`],
  });
}

/** A new serial would undo a revocation. @throws QuorateError E_TLS_FILE */
export function demandKnownRevocations({ name, crls }: HostSurvey): void {
  const unread = crls.find(({ serials }) => serials === undefined);
  if (unread === undefined) return;
  throw new QuorateError("E_TLS_FILE", "this CRL cannot be read, so any of the certificates may be revoked", {
    where: `${name}:${unread.path}`,
    remedies: [byHand`put the CA's current CRL there`, again],
  });
}

/** By the name of each host that has a member. */
export const skewsOn = (hosts: readonly HostSurvey[]): Skews =>
  Object.fromEntries(
    hosts.flatMap(({ name, found }) => (found?.member.clockSkew === undefined ? [] : [[name, found.member.clockSkew]])),
  );

/** @throws QuorateError E_CERT_NOT_YET_VALID for a host that is behind, E_CLOCK_SKEW for those that are ahead */
export function demandTimelyClocks(hosts: readonly HostSurvey[]): void {
  hosts.forEach(demandNotBehind);
  demandNoClockFault(clockFault(skewsOn(hosts)));
}

function demandNotBehind({ name, found }: HostSurvey): void {
  const behindMs = -(found?.member.clockSkew ?? 0);
  if (behindMs < backDatedMilliseconds) return;
  const message = `the clock of ${name} is ${Math.round(behindMs / 60_000)} minutes behind this machine's`;
  throw new QuorateError("E_CERT_NOT_YET_VALID", `${message}, so it would reject a new certificate`, {
    remedies: [byHand`correct the clock that is wrong`, again],
  });
}
