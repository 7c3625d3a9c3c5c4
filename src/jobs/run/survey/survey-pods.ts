/** What the manifests say in place of the cluster file. */
import type { MemberList } from "../../../cluster-file/member-list.ts";
import type { Formed } from "../../../adapters/records/ledger.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { hasPlace } from "../../../cluster-file/target.ts";
import { oldestFirst } from "../../../base/versions/versions.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { again, byHand, joined } from "../../../base/errors/advice.ts";
import { dataAgeOn } from "../../../engine/observe/in-place.ts";
import { reachableHost, servingIn, type Observation } from "../../../engine/observe/observation.ts";
import { settingsIn } from "../../../engine/observe/settings-in-force.ts";
import type { World } from "../../../world/world.ts";
import { startIn, startOf } from "../../../engine/observe/member-start.ts";
import { lastBackupOf } from "../../connect/machines/last-backup.ts";

export interface Pods {
  /** The oldest, since new data must suit every node. */
  readonly version: string;
  readonly source: string;
  /** Those of the first node that has a manifest. */
  readonly settings: Readonly<Record<string, string>>;
}

/** @param remembered the version in the operator's records @throws QuorateError E_STATIC_POD, or the error of a host */
export async function podsIn(
  spec: Spec,
  world: World,
  observation: Observation,
  remembered: string | undefined,
): Promise<Pods> {
  const saved = await savedManifest(world, observation);
  const present = spec.members.flatMap((member) => startOf(member, reachableHost(observation, member.name)) ?? []);
  const starts = saved === undefined ? present : [startIn(saved)];
  const [running] = oldestFirst(servingIn(observation.etcd).map(({ status }) => status.version));
  const [ofImage] = oldestFirst(starts.flatMap((start) => start.version ?? []));
  const version = running ?? ofImage ?? remembered ?? (await lastBackupOf(spec, world))?.manifest.version;
  if (version === undefined) throw withoutVersion(spec, observation);
  const isLogged = spec.workload?.members.some(({ loggedVersion }) => loggedVersion === version) === true;
  const hasProgram =
    spec.machines?.members.some(({ place }) => place.program !== undefined && !place.container) === true;
  const ofDefinition = hasProgram ? "the members' program" : "the image's tag";
  const ofStopped = isLogged ? "a member's log" : ofDefinition;
  const ofEarlier = remembered === undefined ? "the last backup" : "as before";
  const source = running !== undefined ? "what the cluster runs" : ofImage !== undefined ? ofStopped : ofEarlier;
  return { version, source, settings: settingsIn(starts[0]?.flags ?? {}, version) };
}

/** In a restore in which no node has a manifest: that of the backup. @throws QuorateError E_CONTROL_PLANE_FILES */
async function savedManifest({ nodeMaker }: World, { hosts }: Observation): Promise<string | undefined> {
  const nodes = Object.values(hosts).flatMap((host) => (host.reach === "reachable" ? (host.node ?? []) : []));
  const areBare = nodes.length > 0 && nodes.every(({ manifest }) => manifest === "absent");
  return areBare ? nodeMaker?.etcdManifest() : undefined;
}

/**
 * Nobody has adopted members that were found, and their owner may have replaced the cluster since the last run. So the
 * record follows their volumes. Younger data may be what a member has bootstrapped on an emptied one.
 */
export async function formedOnVolumes(
  { ledger }: World,
  observation: Observation,
  recorded: Formed | undefined,
  { clusterId: listed = "", source }: Partial<MemberList> = {},
): Promise<Formed | undefined> {
  const ids = Object.keys(observation.hosts)
    .flatMap((name) => reachableHost(observation, name) ?? [])
    .toSorted((a, b) => (dataAgeOn(a)?.dataSince ?? 0) - (dataAgeOn(b)?.dataSince ?? 0))
    .flatMap(({ data }) => (data.kind === "member" ? [data.clusterId] : []));
  const ofData = source === "answer" || source === "data" ? listed : undefined;
  const clusterId = [recorded?.clusterId, ofData].find((id) => ids.includes(id ?? "")) ?? ids[0];
  if (clusterId === undefined || clusterId === recorded?.clusterId) return recorded;
  const formed = { clusterId, at: new Date(observation.at).toISOString() };
  await ledger.recordFormed(formed);
  return formed;
}

function withoutVersion(spec: Spec, { hosts }: Observation): QuorateError {
  const { workload, machines } = spec;
  const placed = spec.members.filter((member) => hasPlace(spec, member)).flatMap(({ name }) => hosts[name] ?? []);
  const failures = placed.flatMap((host) => (host.reach === "unreachable" ? [host.error] : []));
  if (failures[0] !== undefined) return failures[0];
  if (workload !== undefined)
    return new QuorateError("E_CONTAINER", "no member serves, and no image, log or backup names a version of etcd", {
      remedies: [byHand`give the image a tag with its whole version, such as 3.5.21`, again],
    });
  if (machines?.members[0].place.definition !== undefined)
    return new QuorateError(
      "E_ADOPT_LAYOUT",
      "no member serves, and no program or image's tag names a version of etcd",
      {
        remedies: [
          byHand`go back to the image of etcd that the cluster last ran, or use an image tag with the full version`,
          joined("; then ", again),
        ],
      },
    );
  return new QuorateError("E_STATIC_POD", "no member serves, and no manifest names a version of etcd", {
    next: "check the nodes and `paths.unit` in the cluster file",
  });
}
