/** Reads the part of a backup with which a lost control plane comes back. It is kept in memory only. */
import { posix } from "node:path";
import { asEtcdError, EtcdError, type Member } from "../../../adapters/etcd/cluster.ts";
import type { Host } from "../../../adapters/host/host.ts";
import { stoppedManifest } from "../../../adapters/host/places/supervisors.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import type { ControlPlanePart, ControlPlaneReading } from "../../../data/backup/control-plane-part.ts";
import type { Source } from "../../../data/backup/source.ts";
import { decodeObject } from "../../../data/kubernetes/decode/decode-object.ts";
import { textAt } from "../../../data/kubernetes/json.ts";
import type { ConnectionWorld } from "../../../world/world.ts";
import { documentIn, flagOf, podIn, programs, serverAt } from "../../connect/discovery/saved-pods.ts";
import { readFiles, readSharedFiles, unreadable } from "./shared-files.ts";

/** Milliseconds. */
const deadline = 10_000;

/**
 * A failure does not fail the backup: the database is worth saving without the files.
 * @param sources members that have the backup's data. The first whose node can be read is used
 */
export async function readControlPlane(
  spec: Spec,
  { openNode }: Pick<ConnectionWorld, "openNode">,
  sources: readonly Source[],
): Promise<ControlPlaneReading> {
  const failures: string[] = [];
  for (const { name, member: etcd } of sources) {
    const member = spec.members.find((one) => one.name === name);
    if (member === undefined || openNode === undefined) continue;
    try {
      const host = await openNode(member);
      return { part: await readNode(spec, member, host, etcd).finally(() => host.close()) };
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error;
      failures.push(error.message);
    }
  }
  return { missing: failures.join("; ") || "no node can be reached" };
}

async function readNode(spec: Spec, member: MemberSpec, host: Host, etcd: Member): Promise<ControlPlanePart> {
  const manifests = await readManifests(member, host);
  const pki = posix.dirname(member.paths.certificates);
  const shared = await readSharedFiles(member.name, host, pki, Object.values(manifests).map(podIn));
  const apiServer = podIn(manifests["kube-apiserver"] ?? "");
  const server = serverAt(flagOf(apiServer, "advertise-address") || member.peer.address, apiServer);
  const prefix = flagOf(apiServer, "etcd-prefix") || "/registry";
  async function configuration(name: string, entry: string, kind: string): Promise<string> {
    let text = await entryInEtcd(etcd, posix.join("/", prefix, "configmaps/kube-system", name), entry);
    // ConfigMaps may be encrypted at rest.
    if (text === "") await host.act([{ do: "read-config-map", server, name, entry, answer: (said) => (text = said) }]);
    if (textAt(documentIn(text), "kind") === kind) return text;
    throw unreadable(member.name, `the ConfigMap kube-system/${name} has no ${kind}`);
  }
  return {
    format: 1,
    node: member.name,
    nodes: spec.members.map(({ name }) => name),
    pki,
    ...shared,
    manifests,
    clusterConfiguration: await configuration("kubeadm-config", "ClusterConfiguration", "ClusterConfiguration"),
    kubeletConfiguration: await configuration("kubelet-config", "kubelet", "KubeletConfiguration"),
  };
}

async function readManifests({ name, paths: { unit } }: MemberSpec, host: Host): Promise<Record<string, string>> {
  const pathOf = (program: string): string =>
    program === "etcd" ? unit : posix.join(posix.dirname(unit), `${program}.yaml`);
  const paths = programs.map(pathOf);
  const found = await readFiles(host, [...paths, ...paths.map(stoppedManifest)]);
  return Object.fromEntries(
    programs.map((program) => {
      const path = pathOf(program);
      const text = (found.get(path) ?? found.get(stoppedManifest(path)))?.toString();
      if (text === undefined) throw unreadable(name, `there is no ${path}`);
      if (podIn(text).words.length === 0) throw unreadable(name, `${path} describes no pod with a command`);
      return [program, text];
    }),
  );
}

/** "" when etcd does not have it in clear. */
async function entryInEtcd(etcd: Member, key: string, entry: string): Promise<string> {
  const answer = await etcd
    .keys()
    .then(({ kv }) => kv.range(key, { serializable: true }, { deadline }))
    .catch(asEtcdError);
  const value = answer instanceof EtcdError ? undefined : answer.kvs[0]?.value;
  return value === undefined ? "" : textAt(decodeObject(value).object, "data", entry);
}
