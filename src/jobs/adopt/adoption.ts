/** Running members → their cluster file, the audit, and the problems that prevent adoption. */
import { siteOfCluster } from "../../platforms/of-cluster.ts";
import type { Adoption } from "./report-types.ts";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { readSpec } from "../../cluster-file/load.ts";
import type { Draft } from "../../cluster-file/draft.ts";
import { fileContextOf, type ReadOptions } from "../../cluster-file/file-context.ts";
import { resolveSpec } from "../../cluster-file/resolve/resolve.ts";
import { writeSpec } from "../../cluster-file/write.ts";
import { describe, type Describing } from "./describe.ts";
import { differencesOf } from "./differences.ts";
import { nameOf, type InspectedMember, dataFolderOf } from "../connect/discovery/discovered-member.ts";
import { advise, mostSevereFirst, type Advice } from "../../engine/diagnosis/advice/advise.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { handover } from "./audit/handover.ts";
import { isIP } from "node:net";
import type { AdvisedCluster, AdvisedMember, AdvisedTrust } from "../../engine/diagnosis/advice/input.ts";
import { advisedFiles, advisedListing } from "../../engine/diagnosis/advice/of-members.ts";
import { isLoopback } from "../../cluster-file/address.ts";
import { purposeFaults } from "../../adapters/pki/judge.ts";
import { validityOf } from "../../adapters/pki/pem.ts";
import { daysLeft, shareLeft } from "../../adapters/pki/validity.ts";
import { areKubeadms, copyProblems, describeNodes } from "./kubeadm.ts";
import { podRefusal, stillWorks } from "../connect/discovery/pods.ts";
import { keyPathOf, leafOf, roles } from "../connect/discovery/member-certificates.ts";
import { entryOf } from "./member-list.ts";
import { unverified } from "./unverified.ts";
import { urlsIn } from "../../engine/observe/settings/urls.ts";

/**
 * Reads files and the environment only to validate the text of the cluster file.
 * @throws QuorateError or QuorateErrors E_ADOPT_* when a cluster file cannot describe the members
 */
export function adoptionOf(
  members: readonly InspectedMember[],
  describing: Describing,
  reading: ReadOptions,
  now: number,
): Adoption {
  if (areKubeadms(members)) return adoptionOfNodes(members, describing, reading, now);
  const { draft, problems, missing } = describe(members, describing);
  const text = writeSpec(draft);
  const { spec, warnings } = missing === undefined ? readBack(text, reading) : withoutKey(draft, reading);
  return {
    members,
    spec,
    text,
    advice: audit(members, spec, now),
    differences: differencesOf(spec, members),
    problems: [
      ...members.flatMap(supervisorProblem),
      ...members.flatMap(folderProblem),
      ...problems,
      ...unverified(members),
      ...(missing === undefined ? [] : [warned(missing)]),
      // The audit reports risky versions.
      ...warnings.filter(({ code }) => code !== "E_VERSION_RISKY").map(warned),
    ],
  };
}

/** No change of quorate will alter kubeadm's flags, so there are no differences to report. */
function adoptionOfNodes(
  members: readonly InspectedMember[],
  describing: Describing,
  reading: ReadOptions,
  now: number,
): Adoption {
  const text = writeSpec(describeNodes(members, describing));
  const { spec, warnings } = readBack(text, reading);
  const advice = advise({ ...advisedOf(members, now), site: siteOfCluster(spec) }).filter(
    ({ id }) => id !== "not-asked",
  );
  const problems = [...members.flatMap(copyProblems), ...members.flatMap(folderProblem), ...unverified(members)];
  return { members, spec, text, advice, differences: [], problems: [...problems, ...warnings.map(warned)] };
}

const warned = ({ code, message, next }: QuorateError): Problem => ({
  ...{ code, member: undefined, message, severity: "warn", next },
});

/** Validates the cluster file. An error becomes E_ADOPT_LAYOUT, since the operator did not write the file. */
function readBack(text: string, reading: ReadOptions): ReturnType<typeof readSpec> {
  try {
    return readSpec(text, reading);
  } catch (error) {
    if (!(error instanceof QuorateErrors)) throw error;
    throw new QuorateErrors(
      error.problems.map(
        ({ code, message, details: { path: where, expected, found } }) =>
          new QuorateError("E_ADOPT_LAYOUT", `${message} (${code})`, { where, expected, found }),
      ),
    );
  }
}

/** A draft that lacks a CA's key is no valid cluster file. The rest of it is validated as if quorate made the CA. */
function withoutKey(draft: Draft, reading: ReadOptions): ReturnType<typeof readSpec> {
  const { warnings } = readBack(writeSpec({ ...draft, tls: {} }), reading);
  return { spec: resolveSpec(draft, fileContextOf(reading)).spec, warnings };
}

function supervisorProblem(member: InspectedMember): Problem[] {
  const { supervisor } = member;
  if (supervisor.kind === "unit") return [];
  if (supervisor.kind === "static-pod") {
    const message = podRefusal(member) ?? "it is a static pod of kubeadm, and other members are not";
    return [{ code: "E_ADOPT_KEEPER", member: nameOf(member), message, severity: "refuse", next: stillWorks }];
  }
  const unit = member.process?.unit;
  const holder = unit === undefined ? "a container runtime" : `unit ${unit}`;
  const held = {
    container: `it runs in a container, or in a root directory of its own, under ${holder}: its paths are not the host's`,
    none: "no systemd unit runs it",
  }[supervisor.kind];
  return [{ code: "E_ADOPT_KEEPER", member: nameOf(member), message: held, severity: "refuse" }];
}

/** What etcd itself keeps in the folders of data and log. */
const etcdsOwn = /^(member|fixtures)$|\.(wal|tmp|broken)$/;

/** quorate closes the folders of data and log to other users, and `destroy` removes them with all that they contain. */
function folderProblem(member: InspectedMember): Problem[] {
  const { data } = member;
  const inFolder = data.kind === "member" ? data.beside : data.kind === "foreign" ? data.found : undefined;
  const others = inFolder?.filter((name) => !etcdsOwn.test(name)) ?? [];
  if (others.length === 0) return [];
  const message = `the directory of its data or its log also contains ${others.join(", ")}`;
  const next =
    "move these other files elsewhere, or move etcd's files to a directory of their own, one member at a time";
  return [{ code: "E_ADOPT_LAYOUT", member: nameOf(member), message, severity: "refuse", next }];
}

/** IDs of general advice that handover.ts and unverified.ts replace with their own. */
const retold = (spec: Spec): readonly string[] => [
  "not-asked",
  ...(spec.tls === undefined ? [] : ["plaintext-clients"]),
];

/**
 * General advice about the cluster as found, and advice that applies only to its adoption.
 * @param now milliseconds since the epoch
 */
function audit(members: readonly InspectedMember[], spec: Spec, now: number): Advice[] {
  const usual = advise(advisedOf(members, now)).filter(
    ({ id, severity }) => severity === "critical" || !retold(spec).includes(id),
  );
  return mostSevereFirst([...handover(members, spec), ...usual]);
}

/** A certificate is due for renewal when less than this share of its lifetime is left, as with quorate's default. */
const dueBelow = 0.33;

export /** Members of a cluster that quorate did not create → the input for general advice. */
function advisedOf(members: readonly InspectedMember[], now: number): AdvisedCluster {
  const [first] = members;
  return {
    now,
    members: members.map((member) => advisedMember(member, now)),
    listed:
      first?.listing.source === "api" ? advisedListing({ clusterId: "", members: first.listing.members }) : undefined,
  };
}

function advisedMember(member: InspectedMember, now: number): AdvisedMember {
  const { flags, supervisor, arch, machineId, status, alarms = [], clockSkew } = member;
  const keys = roles.flatMap((role) => keyPathOf(member, role) ?? []);
  return {
    name: nameOf(member),
    // The advice on a member that is down names verbs that need a cluster file; `unverified` reports it instead.
    api: status === undefined ? "unknown" : "serving",
    status,
    clockSkew,
    arch,
    machineId,
    alarms: alarms.filter(({ memberId }) => memberId === status?.memberId).map(({ kind }) => kind),
    settings: Object.fromEntries(Object.entries(flags).map(([name, { value }]) => [name, value])),
    trust: trustOf(member, now),
    unit:
      supervisor.kind === "unit"
        ? {
            ...{ kind: "systemd", restarts: 0, needsReload: false, enabled: supervisor.fact.enabled },
            ...{ restart: supervisor.fact.restart, type: supervisor.fact.type, user: supervisor.fact.user },
            openFiles: supervisor.fact.openFiles,
          }
        : undefined,
    files: advisedFiles(dataFolderOf(flags), [...new Set(keys)], member.stats),
  };
}

/** undefined: the member has no TLS, or its certificate files could not be read. */
function trustOf(member: InspectedMember, now: number): AdvisedTrust | undefined {
  const judged = roles.flatMap((role) => {
    const leaf = leafOf(member, role);
    if (leaf === undefined) return [];
    const { clientUrls, peerUrls } = entryOf(member);
    const dialled = urlsIn((role === "client" ? clientUrls : peerUrls).join(",")).map(({ host }) => host);
    const names = dialled.filter((host) => isIP(host) !== 0 || !isLoopback(host));
    const validity = validityOf(leaf);
    const days = daysLeft(validity.notAfter, now);
    const faults = purposeFaults(leaf, { names, usages: ["serverAuth", "clientAuth"] }, now);
    const reasons = faults.map(({ reason }) => `${role}: ${reason}`);
    return [{ reasons, days, due: shareLeft(validity, now) < dueBelow }];
  });
  if (judged.length === 0) return undefined;
  const reasons = judged.flatMap((one) => one.reasons);
  return {
    state: reasons.length > 0 ? "wrong" : judged.some(({ due }) => due) ? "renewal-due" : "ok",
    daysLeft: Math.min(...judged.map(({ days }) => days)),
    reasons,
  };
}
