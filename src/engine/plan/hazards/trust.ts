import { adviceWord, byHand, quorate, withBlank } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { isLocalCluster } from "../../../cluster-file/local-cluster.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { reachableHost, type Observation } from "../../observe/observation.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import type { CertificateCheck } from "../../../adapters/pki/authority.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { newExport } from "../../observe/own-certificate.ts";
import { hasMissedChange } from "./earlier-ca.ts";
import { formerKeyHazards } from "./former-ca-key.ts";
import { isBehind } from "../rules/roll.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { upWithKey } from "./own-certificate.ts";
import { type Plan, type Problem, refuse } from "../plan.ts";
import type { PlanRequest } from "../request.ts";
import { inPhase, phaseOf } from "../trust-phase.ts";
import { compareVersions } from "../../../base/versions/versions.ts";
import { settingOf } from "../../observe/member-start.ts";

/** Earlier versions cannot serve http and https on one port: they pass plaintext requests to the TLS server. */
const servesBoth = "3.5.0";

/** Members that use TLS between each other never get a unit without TLS: they could not connect with the others. */
export const tlsOffHazards: HazardCheck = (context) => {
  const { spec } = context;
  if (spec.tls !== undefined || wasFound(spec) || !peerSchemes(context).includes("https")) return [];
  const message =
    "the members reach each other with TLS, and the file says `tls: off`: one that is started without TLS cannot join the others";
  const next =
    "set `tls` in the cluster file back to its previous value; quorate cannot change a cluster with data from TLS to plaintext";
  return [refuse("E_TLS_SWITCH", undefined, message, next)];
};

/** The phased change to TLS needs a cluster that serves, and an etcd that serves http and https on one port. */
export const tlsHazards: HazardCheck = (context) => {
  const { spec, facts } = context;
  if (spec.tls === undefined) return [];
  const isListed = spec.members.some(({ name }) => facts.members[name]?.listed !== "unknown");
  const schemes = peerSchemes(context);
  if (!isListed && schemes.includes("http") && !schemes.includes("https")) {
    const message =
      "the members were last started without TLS, and none of them answers; the change to TLS needs a cluster that serves";
    const advice = adviceFor(
      spec,
      byHand`put \`tls: off\` back into the file, run ${quorate("up")}, and then change \`tls\``,
    );
    return [refuse("E_TLS_SWITCH", undefined, message, advice)];
  }
  return spec.members.flatMap(({ name }): Problem[] => {
    const { listedPeerUrl = "", version = "" } = facts.members[name] ?? {};
    // A member that does not serve does not report its version.
    const isOld = version !== "" && compareVersions(version, servesBoth) < 0;
    if (!listedPeerUrl.startsWith("http://") || !isOld) return [];
    const message = `${name} runs etcd ${version}, which cannot serve clients with TLS and without on one port`;
    return [refuse("E_TLS_SWITCH", name, message, "go to 3.5 first, with `tls: off` as it is, and then change `tls`")];
  });
};

/** Schemes of the peer URLs on the member list or, while no member returns it, in the units of members with data. */
const peerSchemes = ({ spec, facts, observation }: HazardContext): string[] =>
  spec.members.flatMap((member) => {
    const { listedPeerUrl = "", data } = facts.members[member.name] ?? {};
    const host = data === "ours" ? reachableHost(observation, member.name) : undefined;
    const url = listedPeerUrl === "" ? settingOf(member, host, "listen-peer-urls") : listedPeerUrl;
    return url?.split(":")[0] ?? [];
  });

const changePeerCa = byHand`put \`tls.peer-ca\` back as it was; members cannot change that CA while they run, so for another one, run ${quorate("stop")}, and then ${quorate("up")}`;

const nameCaAgain = byHand`set \`tls\` in the cluster file back to its previous value; if the file never named a CA, restore the directory .quorate/NAME/pki from a copy`;

/** For records that exist, and that lack the CA of the hosts. */
export function newestRecords(spec: Spec): Remedy {
  // The records of a local cluster have the members' data too, so they must stay where they are.
  if (isLocalCluster(spec))
    return byHand`put the newest copy of ${adviceWord(`${spec.stateDir}/pki`)} back; if there is none, rename that directory, and run ${quorate("stop")} and then ${quorate("up")}, which makes a new CA`;
  return byHand`ask the person who changed the CA to export a new state file, and run ${withBlank(quorate("state", "import", "FILE", "--replace"))}; if nobody has the newest records, rename ${adviceWord(spec.stateDir)}, and run ${quorate("state", "rebuild")}`;
}

/** Whether the cluster file names another CA for peers than the member has. */
export function isPeerCaChanged(
  { spec, observation }: Pick<HazardContext, "spec" | "observation">,
  member: MemberSpec,
): boolean {
  const peerCaFile = settingOf(member, reachableHost(observation, member.name), "peer-trusted-ca-file");
  return spec.tls?.peerCa === undefined
    ? peerCaFile?.endsWith("/peer-ca.pem") === true
    : observation.trust[member.name]?.hasWrongPeerCa === true;
}

export const trustHazards: HazardCheck = (context) => [...memberHazards(context), ...formerKeyHazards(context)];

/** A running member that trusts another CA, and certificates that expire and that quorate cannot renew. */
const memberHazards: HazardCheck = (context) =>
  context.spec.members.flatMap((member): Problem[] => {
    const { spec, observation, facts, recordedClusterId } = context;
    const now = facts.members[member.name];
    const certificates = observation.trust[member.name];
    if (now?.reachable !== "yes" || certificates === undefined) return [];
    if (certificates.foreignCa && now.config !== "" && !hasMissedChange(context, member)) {
      const message = `${member.name} runs with certificates of another CA: ${certificates.reasons.join("; ")}`;
      const advice = adviceFor(
        spec,
        byHand`that CA has expired: to change to the CA that the cluster file names, run ${quorate("stop")}, and then ${quorate("up")}`,
      );
      const problem: Problem = { code: "E_TRUST_REPLACED", member: member.name, message, severity: "refuse" };
      if (isPeerCaChanged({ spec, observation }, member)) return [{ ...problem, ...adviceFor(spec, changePeerCa) }];
      const lacksOwnCa = spec.tls?.ca.kind === "own" && observation.trustAnchors?.desired.length === 0;
      if (lacksOwnCa && recordedClusterId !== undefined) {
        const unnamed = `${member.name} runs with certificates of a CA that the cluster file does not name, and quorate has no CA of its own`;
        return [{ ...problem, message: unnamed, ...adviceFor(spec, nameCaAgain) }];
      }
      if (observation.own?.person !== undefined)
        return [{ ...problem, ...adviceFor(spec, newExport(observation.own)) }];
      if (spec.tls?.ca.kind === "own" && recordedClusterId !== undefined)
        return [{ ...problem, ...adviceFor(spec, newestRecords(spec)) }];
      // With an own CA, the records that belong to this cluster may only be missing.
      return [certificates.caExpired === true && spec.tls?.ca.kind === "given" ? { ...problem, ...advice } : problem];
    }
    if (!isBeyondUs(certificates)) return [];
    const isIssued = observation.own?.person !== undefined && spec.tls?.supplied?.[member.name] === undefined;
    const due = { member: member.name, message: formatDue(member.name, certificates) };
    return [{ code: "E_CERT_DUE", ...due, severity: "warn", ...(isIssued && adviceFor(spec, upWithKey)) }];
  });

/** A new CA restarts a member also when all its settings stay. */
const isToRestart = (request: PlanRequest, facts: Facts, member: MemberSpec): boolean =>
  isBehind(request, facts, member) ||
  (phaseOf(request, facts) === "spread" && isBehind(inPhase(request, facts), facts, member));

/** Clients that a member serves and will refuse after its restart, as far as its unit shows it. */
export const clientHazards: HazardCheck = ({ spec, request, observation, facts }) =>
  spec.members.flatMap((member): Problem[] => {
    const setting = (flag: string): string => settingOf(member, reachableHost(observation, member.name), flag) ?? "";
    if (spec.tls === undefined || setting("cert-file") === "" || !isToRestart(request, facts, member)) return [];
    const asks = setting("trusted-ca-file") !== "" || setting("client-cert-auth") === "true";
    const urls = factsAbout(facts, member).adopted === undefined ? "" : setting("listen-client-urls");
    const refused = [
      ...(asks || spec.tls.anyClient === true ? [] : ["clients without a certificate"]),
      ...urls
        .split(",")
        .filter((url) => url.startsWith("http://"))
        .map((url) => `clients that use ${url}`),
    ];
    const message = `after its restart, ${member.name} refuses ${refused.join(" and ")}`;
    return refused.length === 0 ? [] : [{ code: "E_CLIENTS_REFUSED", member: member.name, message, severity: "warn" }];
  });

function recordsWithCrl(spec: Spec): Remedy {
  if (isLocalCluster(spec)) return byHand`put the newest copy of ${adviceWord(`${spec.stateDir}/pki`)} back`;
  const importing = withBlank(quorate("state", "import", "FILE", "--replace"));
  return byHand`ask the person who revoked a certificate to export a new state file, and run ${importing}`;
}

/** An unknown CRL may list revoked certificates that are not in these records. */
export const listHazards = ({ spec, observation }: Pick<HazardContext, "spec" | "observation">): Problem[] =>
  spec.members.flatMap(({ name }): Problem[] => {
    if (observation.lists?.[name] !== "foreign") return [];
    const message = `${name} has a CRL that is not in this machine's records`;
    return [refuse("E_LIST_FOREIGN", name, message, adviceFor(spec, recordsWithCrl(spec)))];
  });

/** For a goal that keeps the CRL up to date. A plan that only starts or removes members is not held up by it. */
export function foreignListLeft(spec: Spec, observation: Observation, { stages, problems }: Plan): Problem[] {
  if (problems.some(({ code }) => code === "E_LIST_FOREIGN" || code === "E_CERT_REFUSED")) return [];
  const severity = stages.length > 0 ? "degraded" : "refuse";
  return listHazards({ spec, observation }).map((problem) => ({ ...problem, severity }));
}

const isBeyondUs = ({ state, renewable }: CertificateCheck): boolean => state === "renewal-due" && renewable === false;

const formatDue = (name: string, { reasons, notAfter }: CertificateCheck): string =>
  `the certificates of ${name} end on ${notAfter?.slice(0, 10) ?? "an unknown day"}, and quorate cannot renew them: ${reasons.join("; ")}`;
