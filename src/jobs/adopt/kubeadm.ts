/** The adoption of kubeadm's static pods. The cluster file has only the nodes and their paths. Pure. */
import { memberIdOf } from "../../adapters/etcd/identity.ts";
import type { Draft, DraftMember } from "../../cluster-file/draft.ts";
import { wasBroughtIn } from "../../data/lineage/compare.ts";
import { identityInStatus } from "../../data/lineage/identity.ts";
import { kubeadmPaths } from "../../cluster-file/kubeadm.ts";
import { secondManifest } from "../../engine/plan/kubeadm/hazards.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { dataPathsOf, memberOf, type Describing } from "./describe.ts";
import {
  dataFolderOf,
  nameOf,
  valueOf,
  type AskedMember,
  type InspectedMember,
} from "../connect/discovery/discovered-member.ts";
import { goneMember } from "./gone-member.ts";
import { unread } from "./member-list.ts";
import { kubeadmCertificates } from "../connect/discovery/pods.ts";

export const areKubeadms = (members: readonly Pick<AskedMember, "node">[]): boolean =>
  members.length > 0 && members.every(({ node }) => node !== undefined);

/** @throws QuorateError E_ADOPT_LAYOUT */
export function describeNodes(members: readonly InspectedMember[], options: Describing): Draft {
  const paths = members.map(pathsOf);
  const [first = {}] = paths;
  const isShared = new Set(paths.map((each) => JSON.stringify(each))).size === 1;
  const described = members.map((member, index) => ({
    ...memberOf(member, {}, options),
    ...(!isShared && { paths: paths[index] ?? {} }),
  }));
  const gone = members[0] === undefined ? [] : unread(members[0].listing, members);
  return {
    name: options.name,
    hosts: "kubeadm",
    members: [...described, ...gone.map((entry) => goneMember(entry, described[0]))].toSorted((a, b) =>
      a.name.localeCompare(b.name, "en", { numeric: true }),
    ),
    ...(Object.keys(options.ssh).length > 0 && { ssh: options.ssh }),
    ...(isShared && { paths: first }),
    service: ownerOf(members),
  };
}

function pathsOf(member: InspectedMember): NonNullable<DraftMember["paths"]> {
  const certificates = kubeadmCertificates(member) ?? kubeadmPaths.certificates;
  const unit = member.supervisor.kind === "static-pod" ? member.supervisor.path : kubeadmPaths.manifest;
  return {
    ...dataPathsOf(member),
    ...(certificates !== kubeadmPaths.certificates && { certificates }),
    ...(unit !== kubeadmPaths.manifest && { unit }),
  };
}

/** New data gets the owner that the data folder has now: hardening guides give it to a user etcd. */
function ownerOf(members: readonly InspectedMember[]): NonNullable<Draft["service"]> {
  const { owner = "root", group = owner } =
    members.flatMap(({ stats, flags }) => stats[dataFolderOf(flags) ?? ""] ?? [])[0] ?? {};
  if ([owner, group].includes("UNKNOWN")) return {};
  return { ...(owner !== "root" && { user: owner }), ...(group !== owner && { group }) };
}

export const copyProblems = (member: InspectedMember): Problem[] =>
  (member.manifestCopies ?? []).map((copy) => secondManifest(nameOf(member), copy));

/** A member that lists only itself, and whose data is younger than another's, says nothing about the cluster. */
export function withoutFounders(members: readonly AskedMember[]): AskedMember[] {
  const isOlder = (other: AskedMember, { node }: AskedMember): boolean =>
    other.data.kind === "member" && (other.node?.dataSince ?? 0) < (node?.dataSince ?? Infinity);
  return members.map((member) => {
    const [self, another] = member.ownList?.members ?? [];
    if (member.node === undefined || member.node.isRestored === true || self === undefined || another !== undefined)
      return member;
    const token = valueOf(member.flags, "initial-cluster-token") ?? "etcd-cluster";
    const isYounger = members.some((other) => other !== member && isOlder(other, member));
    if (self.id !== memberIdOf(self.peerUrls, token) || !isYounger) return member;
    if (member.status !== undefined && wasBroughtIn(identityInStatus(member.status), undefined)) return member;
    const silence = "it was started without its data, and has bootstrapped an empty cluster";
    return {
      ...member,
      status: undefined,
      silence,
      ownList: undefined,
      reached: 0n,
      alarms: undefined,
      isFounder: true,
    };
  });
}
