/**
 * A process reads the trusted CAs only when it starts, so a CA change has phases: all members trust both CAs, then they
 * get new certificates, then the old CA is dropped. The phase follows from the facts alone, so that the next run can
 * continue after one that was killed.
 */
import type { Facts, MemberFacts } from "../observe/facts.ts";
import { includesAll, joinCas, loadedCas, casIn } from "../observe/trusted-cas.ts";
import type { TrustPhase } from "../../cluster-file/spec.ts";
import { onTheWayToTls } from "./tls-switch.ts";
import type { PlanRequest } from "./request.ts";
import { awaitedCertificates, awaitedClients } from "./clients/awaited-clients.ts";

/**
 * spread: all members are restarted until they trust the new CA too. wait: some clients still have to get new
 * certificates, together with the new CA. leaves: the members get certificates of the new CA. drop: the old CA is
 * removed.
 */
export type PhaseName = "spread" | "wait" | "leaves" | "drop";

export function phaseOf(request: PlanRequest, now: Facts): PhaseName {
  const { desired = [] } = request.trustAnchors ?? {};
  if (includesAll(desired, casIn(now.trusted))) return "spread";
  if (!isSpread(request, now)) return "spread";
  if (!includesAll(desired, casIn(now.signing))) return "leaves";
  if (awaitsClients(request, now)) return "wait";
  return counted(now).every(({ issuer }) => issuer === "desired") ? "drop" : "leaves";
}

const awaitsClients = (request: PlanRequest, now: Facts): boolean =>
  request.dropOldCa !== true && awaitedCertificates(request).length + awaitedClients(request, now).length > 0;

/**
 * Whether the members' certificates must stay with the former CA, although the desired one signs those of clients. That
 * does not depend on the phase, since a member that joins or is repaired has loaded no CA yet.
 */
function keepsFormerCa(request: PlanRequest, now: Facts, cas: readonly string[]): boolean {
  const { desired = [], expired = {} } = request.trustAnchors ?? {};
  const former = cas.filter((ca) => !desired.includes(ca) && !(ca in expired));
  if (former.length === 0 || !awaitsClients(request, now)) return false;
  const members = counted(now);
  const issuers = members.flatMap(({ issuer }) => issuer ?? []);
  // After a run with `--drop-old-ca`, the members may have left that CA already.
  if (issuers.length > 0 && !issuers.includes("former")) return false;
  return members.every(({ trustedCas = "" }) => trustedCas === "" || includesAll(casIn(trustedCas), former));
}

/** The request with the next desired state, including the CAs to trust and the one that signs. */
export function inPhase(whole: PlanRequest, now: Facts): PlanRequest {
  const request = onTheWayToTls(whole, now);
  const { first = [], desired = [], lacksFormerKey = false } = request.trustAnchors ?? {};
  if (desired.length === 0) return request;
  // The old CA is dropped only after the new certificates were verified on every listener.
  const isAtOnce = replacesExpiredCa(request, now);
  const cas = isAtOnce || now.found?.shown === joinCas(desired) ? desired : casIn(now.trusted);
  const issuer = includesAll(desired, casIn(now.signing)) ? "desired" : "former";
  const renew = issuer === "desired" && (isAtOnce || phaseOf(request, now) === "leaves");
  const changing = !includesAll(desired, casIn(now.trusted)) || !isSpread(request, now);
  const phase: TrustPhase = {
    cas,
    reported: joinCas(cas) !== joinCas(first),
    renew,
    issuer,
    changing,
    ...(issuer === "desired" && keepsFormerCa(request, now, cas) && { formerKey: lacksFormerKey ? "absent" : "here" }),
  };
  const { spec } = request;
  return { ...request, spec: { ...spec, tls: spec.tls && { ...spec.tls, phase } } };
}

/** The CA is changing, and all former CAs have expired: nothing is gained by trusting them for a while. */
export function replacesExpiredCa({ trustAnchors }: PlanRequest, now: Facts): boolean {
  const { desired = [], expired = {} } = trustAnchors ?? {};
  const former = casIn(now.trusted).filter((ca) => !desired.includes(ca));
  return former.length > 0 && former.every((ca) => ca in expired);
}

/** Every member has loaded the desired CAs. */
const isSpread = (request: PlanRequest, now: Facts): boolean =>
  counted(now).every((member) => includesAll(loadedBy(request, member), request.trustAnchors?.desired ?? []));

/** No member trusts an old CA any more; quorate itself may still. */
export const isDropped = (request: PlanRequest, now: Facts): boolean =>
  counted(now).every((member) =>
    includesAll(request.trustAnchors?.desired ?? [], [...casIn(member.trustedCas), ...loadedBy(request, member)]),
  );

/** CAs that the member's process trusts; empty when unknown. */
const loadedBy = ({ trustAnchors }: PlanRequest, member: MemberFacts): readonly string[] =>
  loadedCas(member, trustAnchors?.first ?? []) ?? [];

/** Members that have not joined yet, or were removed, do not count: they have no connections. */
const counted = (now: Facts): MemberFacts[] => Object.values(now.members).filter(({ listed }) => listed !== "absent");
