import { factsAbout, type Facts, type MemberFacts } from "../../observe/facts.ts";
import { drifted } from "../../observe/drift.ts";
import { canSpare, isHealthy, isVoter, without } from "../../observe/quorum.ts";
import { keptUnitPath } from "../../observe/question.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { inPlaceOf } from "../../steps/install-unit.ts";
import type { RestartMember } from "../../steps/restart-member.ts";
import { desiredOf, servesBothWays } from "../desired.ts";
import { isComplete, desiredNext } from "../goal-version.ts";
import type { Rule, PlanRequest } from "../request.ts";
import { relocationOf } from "./move-data.ts";
import { transferFirst, leaderLast } from "./reliable-members.ts";

/**
 * Restart members one at a time, each with its new unit; binaries and certificates are installed already. Followers go
 * first. The leader goes last, after it has transferred leadership, once, to a member that is done. Members that the
 * others dial at an address at which they do not run yet go before all others: no new connection to them can be made.
 */
export const roll: Rule = (request, now) => {
  const open = request.spec.members.filter(
    (member) =>
      isBehind(request, now, member) && !isElsewhere(now, member) && (request.downtime || canSpare(now, member.name)),
  );
  const isAwaited = ({ name }: MemberSpec): boolean => request.awaited?.includes(name) === true;
  const ordered = leaderLast(now, open);
  const [next] = isComplete(request, now)
    ? [...ordered.filter(isAwaited), ...ordered]
    : open.filter((member) => isOnlyOneAmiss(request, now, member));
  if (next === undefined) return undefined;
  const isDone = (member: MemberSpec): boolean => !isBehind(request, now, member);
  const { config, version, listedPeerUrl, adopted } = factsAbout(now, next);
  const desired = desiredNext(request, now, next);
  const why = desired.because ?? strayOf(request, now, next) ?? whyRestart(factsAbout(now, next), desired, next);
  const step = {
    ...restartOf(request, now, next, why),
    before: { config, version, listedPeerUrl, kept: keptUnitPath(next), adoptedUnit: adopted?.unit },
  };
  return (
    transferFirst(request.spec.members, now, next.name, "before it is restarted", isDone) ?? {
      title: `restart ${next.name}`,
      steps: [step],
    }
  );
};

/** @param why the reason that the plan shows */
export function restartOf(request: PlanRequest, now: Facts, member: MemberSpec, why: string): RestartMember {
  const { unit, owner, config, version } = desiredNext(request, now, member);
  const { adopted } = factsAbout(now, member);
  const relocation = relocationOf(request, now, member);
  return {
    kind: "restart-member",
    member: member.name,
    unit: member.unit,
    file: { ...unit, ...owner, ...inPlaceOf(adopted) },
    config,
    version,
    why,
    ...(relocation !== undefined && { relocation }),
    downtime: request.downtime && !canSpare(now, member.name),
    ...(strayOf(request, now, member) !== undefined && { keepsDigest: true }),
  };
}

/** The reason for a restart: what changes for the process. The version of a member that does not serve is unknown. */
function whyRestart(
  { version, config, arch, drift }: MemberFacts,
  desired: ReturnType<typeof desiredNext>,
  member: MemberSpec,
): string {
  if (version === "") return "it runs with other settings, or another version";
  if (version !== desired.version) return `etcd ${version} → ${desired.version}`;
  if (drift !== undefined) return `new settings (${drift.join("; ")})`;
  if (config === drifted) return "it was started with other flags or files than quorate knows";
  const { spec } = desired;
  const [settings = "", cas] = config.split(".");
  const [desiredDigest = "", desiredCas] = desired.config.split(".");
  /** Whether the running settings differ from the desired ones only in the flags for the CRL. */
  const isCrl = (tls: NonNullable<Spec["tls"]>): boolean =>
    desiredOf({ ...spec, tls: { ...tls, revokes: tls.revokes !== true } }, member, version, arch).config.split(
      ".",
    )[0] === settings;
  const isTls = settings.includes(servesBothWays) !== desiredDigest.includes(servesBothWays);
  const ofCrl = spec.tls?.revokes === true ? "CRL" : "settings without the CRL";
  const changed = isTls ? "TLS settings" : spec.tls !== undefined && isCrl(spec.tls) ? ofCrl : "settings";
  const news = [...(settings === desiredDigest ? [] : [changed]), ...(cas === desiredCas ? [] : ["trusted CAs"])];
  return `new ${news.join(" and ")}`;
}

/** The process runs with another configuration or version than the desired one. */
export function isBehind(request: PlanRequest, now: Facts, member: MemberSpec): boolean {
  const { config, version } = factsAbout(now, member);
  const desired = desiredNext(request, now, member);
  if (config !== "" && strayOf(request, now, member) !== undefined) return true;
  // The version may differ although the configuration does not: the binaries may have been replaced.
  return config !== "" && (config !== desired.config || (version !== "" && version !== desired.version));
}

/** How the arguments of the process differ from those that its digest stands for, until the plan has restarted it. */
const strayOf = ({ strays }: PlanRequest, { found }: Facts, { name }: MemberSpec): string | undefined =>
  found?.restarted?.includes(name) === true ? undefined : strays?.[name];

/** The member list has another peer URL for the member, so the others would not find it at its new address. */
function isElsewhere(now: Facts, member: MemberSpec): boolean {
  const { listedPeerUrl } = factsAbout(now, member);
  return listedPeerUrl !== "" && listedPeerUrl !== member.peer.url;
}

/** The only unhealthy member may restart: it loses nothing, and new files, such as a new address, may repair it. */
function isOnlyOneAmiss(request: PlanRequest, now: Facts, member: MemberSpec): boolean {
  const own = factsAbout(now, member);
  if (!isVoter(own) || isHealthy(own)) return false;
  if (request.downtime && !canSpare(now, member.name)) return true;
  // Healthy members need not be restarted for this, so their hosts need not be reachable.
  return Object.values(without(now, member.name).members).every((other) =>
    other.membership === "desired" ? isVoter(other) && isHealthy(other) : other.listed === "absent",
  );
}
