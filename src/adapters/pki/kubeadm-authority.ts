/** The authority of a cluster whose certificates kubeadm issues. It logs in, and judges; it signs nothing. */
import { QuorateError } from "../../base/errors/errors.ts";
import { keptByKubeadm } from "../../cluster-file/kubeadm.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { ways } from "../../platforms/kubeadm/ways.ts";
import type { Authority, CertificateCheck, InstalledSet } from "./authority.ts";
import { dateFaults } from "./judge.ts";
import { copiedLogin, refreshNodeLogin, type ReadNodeLogins } from "./node-login.ts";
import { certificatesIn, validityOf } from "./pem.ts";

/** kubeadm renews certificates at each upgrade, so only their last weeks are worth a warning. Milliseconds. */
const dueWithinMs = 30 * 86_400_000;
/** Milliseconds for which a check of the copy counts: each connection asks for the client certificate. */
const checkedForMs = 60_000;

export function kubeadmAuthority(spec: Spec, read: ReadNodeLogins, now: () => number): Authority {
  let last: { readonly at: number; readonly done: Promise<void> } | undefined;
  function refreshed(): Promise<void> {
    if (last === undefined || now() - last.at > checkedForMs)
      last = { at: now(), done: refreshNodeLogin(spec, read, now()) };
    return last.done;
  }
  const client: Authority["client"] = () => refreshed().then(() => copiedLogin(spec));
  const evenIfExpired = (): Promise<void> =>
    refreshed().catch((error: unknown) => {
      if (!(error instanceof QuorateError) || error.code !== "E_CERT_EXPIRED") throw error;
    });
  const refuse = (): Promise<never> =>
    Promise.reject(new QuorateError("E_KUBEADM", keptByKubeadm("certificates"), { remedies: [ways.certificates] }));
  return {
    trusted: () => evenIfExpired().then(async () => (await copiedLogin(spec)).ca),
    trustAnchors: async () => ({ first: [], desired: [], trusted: [], signing: [], waiting: [] }),
    client,
    storedClient: () => evenIfExpired().then(() => copiedLogin(spec)),
    stored: async () => undefined,
    judge: (_member, installed, at) => judgeDates(installed, at),
    judgeList: () => "foreign",
    revokes: () => false,
    bundle: refuse,
    renew: refuse,
    adoptCa: refuse,
    forgetCas: refuse,
    prove: refuse,
    issue: refuse,
    sign: refuse,
    revocations: refuse,
  };
}

/** Names and usages are kubeadm's choice. */
function judgeDates({ ca, server, peer, clients = {} }: InstalledSet, now: number): CertificateCheck {
  const common = { foreignCa: false, renewable: false };
  try {
    const leaves = Object.entries({ ca, server, peer, ...clients }).flatMap(([name, pem]) =>
      certificatesIn(pem, name)
        .slice(0, 1)
        .map((certificate) => ({ name, certificate, end: validityOf(certificate).notAfter })),
    );
    const faults = leaves.flatMap(({ name, certificate }) =>
      dateFaults(certificate, now).map(({ reason }) => `${name}: ${reason}`),
    );
    const due = leaves
      .filter(({ end }) => end.getTime() - now < dueWithinMs)
      .map(({ name, end }) => `${name}: ends on ${end.toISOString().slice(0, 10)}`);
    const notAfter = leaves.map(({ end }) => end.toISOString()).toSorted()[0];
    if (faults.length > 0) return { ...common, state: "outdated", reasons: faults, notAfter };
    return { ...common, state: due.length > 0 ? "renewal-due" : "ok", reasons: due, notAfter };
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    return { ...common, state: "wrong", reasons: [error.message], notAfter: undefined };
  }
}
