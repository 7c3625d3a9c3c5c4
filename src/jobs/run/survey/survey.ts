/**
 * The survey: an observation, the version to use, and what else planning needs. The version is that of the file, or
 * else the newest that the cluster runs, the newest that the units of its stopped members start, the recorded one, or
 * the newest that a source offers and the rules allow. The hosts are observed once more if other versions' binaries
 * matter.
 */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { oldestFirst } from "../../../base/versions/versions.ts";
import { withFormer, withPlaces } from "../../../cluster-file/former-members.ts";
import { withReplacements } from "../../../cluster-file/replacements.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { withCurrentRecords } from "../../../engine/apply/exchange-records.ts";
import type { Expectation } from "../../../engine/conformance/expectation.ts";
import { deviationsFrom } from "../../../engine/conformance/judge.ts";
import { problemsOf } from "../../../engine/conformance/problems.ts";
import { unexpectedMembersIn } from "../../../engine/conformance/unexpected-members.ts";
import { readLiveUsers } from "../../../engine/observe/auth.ts";
import { observeClients } from "../../../engine/observe/clients/observe-clients.ts";
import { factsOf, plannedClusterId } from "../../../engine/observe/facts-of.ts";
import type { Facts } from "../../../engine/observe/facts.ts";
import { awaitedMembers, nameOf, readListing } from "../../../engine/observe/member-list.ts";
import { reachableHost, servingIn, type Observation } from "../../../engine/observe/observation.ts";
import { observe } from "../../../engine/observe/observe.ts";
import { observedForUnits } from "../../../engine/observe/present-configs.ts";
import { withRemovedMembers } from "../../../engine/observe/removed-members.ts";
import { allowancesOf } from "../../../engine/plan/allowances.ts";
import { checkedPlan } from "../../../engine/plan/checked-plan.ts";
import { clientProblemsAfter } from "../../../engine/plan/clients/client-problems.ts";
import { clientUsersOf } from "../../../engine/plan/clients/client-users.ts";
import { listedProblemsAfter } from "../../../engine/plan/clients/listed-problems.ts";
import { clientSceneOf } from "../../../engine/plan/clients/scene.ts";
import { disconnectedMembers } from "../../../engine/plan/disconnected.ts";
import { goalFor, goals } from "../../../engine/plan/goals/goals.ts";
import { hazards } from "../../../engine/plan/hazards.ts";
import { closedPortHazards } from "../../../engine/plan/hazards/closed-ports.ts";
import { differingSourceHazards } from "../../../engine/plan/hazards/differing-sources.ts";
import { withDropIns } from "../../../engine/plan/hazards/drop-ins.ts";
import { withoutWeakKeys } from "../../../engine/plan/hazards/weak-roles.ts";
import { strayProcesses } from "../../../engine/plan/overridden.ts";
import { isEmpty, refuse, refused, type Goal, type Plan, type Problem } from "../../../engine/plan/plan.ts";
import type { PlanRequest } from "../../../engine/plan/request.ts";
import { resultOf } from "../../../engine/plan/restoration.ts";
import { withSettingChanges } from "../../../engine/plan/setting-changes.ts";
import { stalledVoters, withProvenVoters } from "../../../engine/plan/stalled-voters.ts";
import { withUpkeep } from "../../../engine/plan/upkeep.ts";
import { adviceFor, platformKeeps } from "../../../platforms/of-cluster.ts";
import type { HostSite } from "../../../world/upkeep-world.ts";
import type { World } from "../../../world/world.ts";
import { withCaChange } from "../missed-ca-change.ts";
import { withUsualRemedies } from "../usual-remedies.ts";
import { knownClients } from "./known-clients.ts";
import { rememberTrust } from "./remember-trust.ts";
import { formedOnVolumes, podsIn } from "./survey-pods.ts";
import { withStartScripts } from "./survey-scripts.ts";
import type { PlanOptions, Survey } from "./survey-values.ts";
import { firstArch, foundsOnHosts, versionInUnits, versionNamed } from "./survey-version.ts";
import { issueMissingClient, surveyTls } from "./tls-outlook.ts";
import { findUpgradePath } from "./upgrade-path.ts";

export type { PlanOptions, Survey };

/** Milliseconds for which a saved snapshot replaces a new one. */
const freshFor = 3_600_000;

/**
 * Observe the cluster; for a goal that clears the hosts, also every other place that was ever used. Never changes
 * anything on a host. @throws QuorateError E_RELEASE_* when no version can be chosen
 */
export async function survey(spec: Spec, world: World, goal: Goal = "running"): Promise<Survey> {
  const found = await withCurrentRecords({ spec, world }, () => surveyByRecords(asHealedNow(spec, world), world, goal));
  const caChange = world.shared?.missedCaChange();
  return caChange === undefined ? found : { ...found, caChange };
}

/** Another machine may have replaced a member since the cluster file was read. A plan must not take that spare away. */
const asHealedNow = (spec: Spec, { shared }: World): Spec => withReplacements(spec, shared?.newReplacements() ?? []);

async function surveyByRecords(fileSpec: Spec, world: World, goal: Goal): Promise<Survey> {
  const { ledger } = world;
  const clears = goals[goal].clearsHosts === true;
  const [chosen, recorded, knownMembers, places, unexpected, snapshots] = await Promise.all([
    ledger.chosenVersion(),
    ledger.formed(),
    ledger.knownMembers(),
    clears ? ledger.places() : [],
    goals[goal].stopsMembers === true ? ledger.unexpectedMembers() : undefined,
    ledger.snapshots(),
  ]);
  const known = clears ? withPlaces(fileSpec, knownMembers, places) : withFormer(fileSpec, knownMembers);
  const spec = { ...known, unexpected };
  const saved = snapshots.filter(({ at }) => world.clock.now() - at < freshFor).map(({ label }) => label);
  const remembered = recorded?.version ?? chosen;
  const first = [fileSpec.etcd.version ?? remembered].filter((one) => one !== undefined);
  const connects = goals[goal].stopsMembers !== true && !platformKeeps(spec, "certificates");
  if (connects && recorded !== undefined) await issueMissingClient({ spec, world });
  const [observation, ofClients] = await Promise.all([
    observe(spec, world, first),
    goals[goal].clients === undefined ? {} : observeClients({ spec, world }),
  ]);
  await rememberTrust(spec, world, observation);
  const formed = wasFound(spec) ? await formedOnVolumes(world, observation, recorded, spec.memberList) : recorded;
  const statuses = servingIn(observation.etcd).map(({ status }) => status);
  const running = oldestFirst(statuses.map((status) => status.version));
  const inUnits = running.length > 0 ? undefined : versionInUnits(fileSpec, observation, formed);
  const from = inUnits ?? formed?.version;
  const pods = platformKeeps(spec, "versions") ? await podsIn(spec, world, observation, remembered) : undefined;
  const { version, source, warnings, unpinned } =
    (pods && versionNamed(pods.version, pods.source)) ??
    versionNamed(fileSpec.etcd.version, "the cluster file") ??
    versionNamed(running.at(-1), "what the cluster runs") ??
    versionNamed(inUnits, "what the members' units start") ??
    versionNamed(remembered, "chosen before") ??
    (await world.release.newest(firstArch(observation), { prefersSoundRoles: foundsOnHosts(spec, goal) }));
  // kubeadm upgrades its pods, so there is no path to plan.
  const before = pods !== undefined ? [version] : running.length > 0 ? running : [from ?? version];
  const upgradePath = before.every((one) => one === version)
    ? { hops: [version], blocked: undefined, pathWarnings: [] }
    : await findUpgradePath(spec, before, statuses[0]?.revision, version, firstArch(observation), world);
  const versions = [...new Set([version, ...upgradePath.hops, ...before])];
  const more = versions.some((one) => !first.includes(one)) && mayHoldReleases(spec, observation);
  const whole = more ? await observe(spec, world, versions) : observation;
  const latest = { ...(await withProvenVoters(goal, { spec, world }, whole)), ...ofClients };
  const etcd = { ...spec.etcd, settings: pods?.settings ?? spec.etcd.settings };
  const lockout =
    connects && goals[goal].changesNoHost !== true ? await lostCertificateLogin({ spec, world }, latest) : [];
  const clientUsers = clientUsersOf(spec, latest);
  const present = {
    ...(await withStartScripts(spec, world, latest)),
    ...(clientUsers && { auth: clientUsers.auth }),
    etcd,
    ...observedForUnits(spec, latest),
  };
  return {
    spec: withUnexpected(clears ? withVacated(present, factsOf(spec, latest, versions, formed)) : present, latest),
    observation: latest,
    version,
    versionSource: source,
    versions,
    ...upgradePath,
    ...{ formed, from },
    saved: [...new Set(saved)].sort(),
    warnings,
    unpinned,
    outlook:
      connects && goals[goal].changesNoHost !== true ? await surveyTls({ spec, world }, latest, version) : undefined,
    clients: await knownClients(spec, world),
    ...(lockout.length > 0 && { lockout }),
    ...(spec.auth !== undefined && { createdUsers: await createdUsers(world) }),
    ...(clientUsers && { addedUsers: clientUsers.additions }),
  };
}

const createdUsers = async ({ passwords }: World): Promise<string[]> =>
  (await passwords.created()).filter(({ isRemoved }) => !isRemoved).map(({ user }) => user);

/** Members that are listed now are still known after those that list them have stopped. */
const withUnexpected = (spec: Spec, observation: Observation): Spec =>
  spec.unexpected === undefined
    ? spec
    : { ...spec, unexpected: [...readListing(spec, observation).unexpectedMembers.values()] };

/** A host may still hold files of a former member that has no facts, so such a member becomes a place. */
function withVacated(spec: Spec, { members }: Facts): Spec {
  const isMember = ({ name }: MemberSpec): boolean => members[name] !== undefined;
  const left = spec.former.filter((member) => !isMember(member));
  return { ...spec, former: spec.former.filter(isMember), places: [...(spec.places ?? []), ...left] };
}

/** Whether a host has a folder for binaries. Without one, no host is observed again for its releases. */
const mayHoldReleases = (spec: Spec, observation: Observation): boolean =>
  spec.members.some(({ name, paths }) => reachableHost(observation, name)?.stats[paths.binaries] !== undefined);

/** Whether members read a CRL, from the operator's records unless the cluster file sets it. */
const withRevocation = (spec: Spec, { revokes }: Observation): Spec => ({
  ...spec,
  tls: spec.tls && { ...spec.tls, revokes },
});

/** Pure: the same survey and options give the same plan. */
export function planOf(surveyed: Survey, options: PlanOptions = {}): Plan {
  const { observation, version, versions, hops, formed, from, saved, warnings, blocked, upkeep } = surveyed;
  const spec = withRevocation(surveyed.spec, observation);
  const goal = options.goal ?? "running";
  const moveAside = options.moveAside ?? [];
  const observed = withUpkeep(factsOf(spec, observation, versions, formed, saved), upkeep);
  // A repair reads the member list from the disks.
  const listed = goal === "running" ? withRemovedMembers(spec, observation, formed, observed) : observed;
  const { facts, problems: ofRoles } = withoutWeakKeys({
    spec,
    goal,
    version,
    observation,
    facts: listed,
    createdUsers: surveyed.createdUsers ?? [],
    leavesClients: options.clients === "leave",
  });
  const clusterId =
    resultOf(surveyed.restoration)?.clusterId ?? (facts.formed === "no" ? plannedClusterId(spec) : facts.formed);
  const pathWarnings: Problem[] = warnings.map((message) => ({
    ...{ code: "E_VERSION_RISKY", member: undefined, message, severity: "warn" },
  }));
  const { fulfilsFile, unmended } = goalFor(spec, goal);
  if (fulfilsFile === true) pathWarnings.push(...surveyed.pathWarnings);
  if (surveyed.unpinned !== undefined && fulfilsFile === true)
    pathWarnings.push({ code: "E_RELEASE_UNPINNED", member: undefined, message: surveyed.unpinned, severity: "warn" });
  if (blocked !== undefined && fulfilsFile === true)
    pathWarnings.push({ code: "E_HOPS", member: undefined, ...blocked, severity: "refuse" });
  const listing = readListing(spec, observation);
  const request: PlanRequest = {
    ...{ spec, goal, version, clusterId, hops, moveAside, upkeep, from },
    replaceData: options.replaceData ?? [],
    remove: (options.remove ?? []).map((word) => nameOf(word, listing)),
    restoration: surveyed.restoration,
    diagnosis: surveyed.diagnosis,
    past: surveyed.past ?? [],
    awaited: awaitedMembers(spec, listing),
    strays: goal === "running" ? strayProcesses({ spec, observation, version }) : {},
    downtime: options.downtime ?? false,
    versionGiven: options.versionGiven ?? false,
    trustAnchors: observation.trustAnchors,
    dropOldCa: options.dropOldCa ?? false,
    closePlaintext: options.closePlaintext ?? false,
    clientScene: clientSceneOf({ spec, observation, facts, outlook: surveyed.outlook }, options),
    only: options.only,
    fault: options.fault,
    oneWay: options.oneWay,
    suffix: options.suffix ?? new Date(observation.at).toISOString().replace(/[:.]/g, "-"),
  };
  const context = { spec, request, goal, version, clusterId, observation, facts, moveAside, outlook: surveyed.outlook };
  const ownership = { recordedClusterId: formed?.clusterId, adopts: surveyed.adopts };
  const found = [
    ...pathWarnings,
    ...hazards({ ...context, ...ownership }),
    ...ofRoles,
    ...differingSourceHazards(context, surveyed.sources),
    ...(surveyed.deferredEdits ?? []),
    ...(surveyed.lockout ?? []),
  ];
  const fit = checkedPlan({ ...context, ...ownership, unresolved: surveyed.unresolved }, found);
  const planned = withSettingChanges(context, withDropIns(context, fit));
  const closed = closedPortHazards(context, planned);
  const stuck = [
    ...(unmended?.(spec, observation, planned) ?? []),
    ...disconnectedMembers(observation, planned),
    ...stalledVoters(spec, planned),
  ];
  const clients = [
    ...listedProblemsAfter(spec, request.clientScene, planned),
    ...clientProblemsAfter(surveyed, planned),
  ];
  const problems = [...planned.problems, ...closed, ...stuck, ...clients];
  const plan = { ...planned, problems: withCaChange(spec, problems, surveyed.caChange) };
  if (refused(plan) || !isEmpty(plan)) return withUsualRemedies(spec, plan);
  const evidence = {
    observation,
    unexpectedMembers: unexpectedMembersIn(spec, observation),
    differing: upkeep?.condemned,
  };
  const deviations = deviationsFrom({ ...expectationOf(surveyed, options), ...allowancesOf(plan) }, evidence);
  return withUsualRemedies(spec, { ...plan, problems: [...plan.problems, ...problemsOf(deviations, plan.problems)] });
}

/** What the cluster is compared with when no step is planned, and at the end of a run. */
export const expectationOf = (surveyed: Survey, { goal = "running", only, remove }: PlanOptions): Expectation => ({
  ...{
    spec: surveyed.spec,
    goal,
    version: surveyed.version,
    only,
    givenUp: remove?.map((word) => nameOf(word, readListing(surveyed.spec, surveyed.observation))),
  },
  restored: resultOf(surveyed.restoration),
  recovered: surveyed.diagnosis,
  clusterId: surveyed.formed?.clusterId,
  rebuild: surveyed.upkeep?.rebuild,
  compactTo: surveyed.upkeep?.compactTo,
  threshold: surveyed.upkeep?.threshold,
});

/**
 * Members that ask for no certificate cannot tell who a client is, so with authentication on they refuse everybody.
 * The file cannot have `auth` then, and taking that section out leaves authentication on.
 */
async function lostCertificateLogin({ spec, world }: HostSite, { etcd }: Observation): Promise<Problem[]> {
  if (spec.tls?.anyClient !== true || spec.login?.user !== undefined || servingIn(etcd).length === 0) return [];
  if ((await readLiveUsers(spec, world))?.enabled !== true) return [];
  const message =
    "authentication is on, and with `any` for tls.clients, etcd would refuse quorate and every client that logs in by a certificate";
  const remedy = byHand`remove \`tls.clients\`; to disable authentication, write \`auth: { enabled: false }\` and run ${quorate("up")} first`;
  return [refuse("E_AUTH_LOCKOUT", undefined, message, adviceFor(spec, remedy))];
}
