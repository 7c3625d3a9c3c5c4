/** The rare observation, as the state that the page and the alerts get. */
import type { HostObservation } from "../../../adapters/host/host.ts";
import { outdatedFile } from "../../../cluster-file/replacements.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { disksOn } from "../../../engine/observe/disk-room.ts";
import { clientHostsIn } from "../../../engine/plan/clients/client-hosts.ts";
import { clientProblemsNow, type ClientProblem } from "../../../engine/plan/clients/client-problems.ts";
import { isTransient, type Plan } from "../../../engine/plan/plan.ts";
import { hasRemains } from "../../../engine/plan/rules/remove-members.ts";
import type { CertificateRow } from "../../../jobs/certs/certificate-rows.ts";
import { hostsWithEndedStops } from "../../../jobs/heal/end-stops.ts";
import { observeAll, type WatchedFile } from "../../../jobs/watch/hosts.ts";
import type { World } from "../../../world/world.ts";
import { currentMarker } from "../heal/markers.ts";
import { fileProblemsOf, messageOf } from "../problems.ts";
import { planView } from "../runs/plan-view.ts";
import type { CertificateState, ClientState, ClusterState, HostState, PlanView } from "../state.ts";

export interface HostsState extends Pick<ClusterState, "certificates" | "advice" | "clients" | "clientHosts"> {
  readonly hosts: Readonly<Record<string, HostState | undefined>>;
  readonly plan: PlanView | undefined;
  /** Removed members whose hosts answer, and still have their unit, data or keys. */
  readonly returned?: readonly string[] | undefined;
  /** Members that run on another disk than their marker names. */
  readonly outdatedMarkers?: readonly string[] | undefined;
  /** A host has the record of a stop that seems to be over. */
  readonly hasEndedStops?: boolean | undefined;
  /** The problems of the plan may end within seconds. */
  readonly transient: boolean;
  /** Why a part is unknown. */
  readonly error: string | undefined;
}

export async function observeHostsState(spec: Spec, world: World, file: WatchedFile): Promise<HostsState> {
  const { hosts, surveyed, plan, certificates, advice, failures } = await observeAll(spec, world, file);
  return {
    certificates: certificates?.map(certificateState),
    advice,
    error: failures.length === 0 ? undefined : messageOf(failures[0]),
    hosts: Object.fromEntries(spec.members.map((member) => [member.name, hostState(member, hosts[member.name])])),
    plan: plan && asUpWouldSay(planView(plan, hosts), spec),
    clients: surveyed && clientProblemsNow(surveyed).map(clientState),
    clientHosts: surveyed && clientHostsIn(surveyed.observation),
    returned: plan && returnedIn(plan),
    outdatedMarkers: spec.members.filter((one) => currentMarker(one, hosts[one.name])).map(({ name }) => name),
    hasEndedStops: surveyed && hostsWithEndedStops(spec, surveyed.observation).length > 0,
    transient: plan !== undefined && isTransient(plan),
  };
}

/** An alert has no room for lines of the cluster file, so it leaves a next step with such lines to `status`. */
const clientState = ({ client, code, message, expected, next }: ClientProblem): ClientState => ({
  name: client,
  isCutOff: code === "E_CLIENT_CUT_OFF",
  message: expected === undefined ? `${message}; ${next}` : message,
});

function asUpWouldSay(plan: PlanView, spec: Spec): PlanView {
  const outdated = outdatedFile(spec);
  if (outdated === undefined) return plan;
  const summary = "The cluster file must be brought up to date first.";
  return { ...plan, summary, refused: true, stages: [], problems: fileProblemsOf(outdated) };
}

const returnedIn = ({ before }: Plan): string[] =>
  Object.entries(before.members)
    .filter(([, one]) => one.membership === "former" && one.listed === "absent" && one.reachable === "yes")
    .flatMap(([name, member]) => (hasRemains(member) ? [name] : []));

function certificateState({
  use,
  serial,
  subject,
  places,
  notBefore,
  notAfter,
  revoked,
}: CertificateRow): CertificateState {
  return {
    use,
    serial,
    subject,
    places,
    revoked: revoked !== undefined,
    notBefore: Date.parse(notBefore),
    notAfter: Date.parse(notAfter),
  };
}

function hostState({ paths }: MemberSpec, host: HostObservation | undefined): HostState | undefined {
  if (host?.reach !== "reachable") return host && { reachable: false, error: messageOf(host.error) };
  const { state: unit, enabled, restarts } = host.service;
  return {
    ...{ reachable: true, arch: host.arch, systemd: host.systemd, unit, enabled, restarts },
    ...{ memoryBytes: host.memoryTotal, diskFreeBytes: host.disks[paths.data]?.freeBytes, clockSkewMs: host.clockSkew },
    disks: disksOn(host, paths),
  };
}
