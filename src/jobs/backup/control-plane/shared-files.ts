/** Reads the files that the pods of a control plane need, and that kubeadm cannot make again. */
import { posix } from "node:path";
import type { FoundFile, Host, HostAction } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { identityPaths, isNodePath, type ControlPlanePart } from "../../../data/backup/control-plane-part.ts";
import { flagsOf, type SavedPod } from "../../connect/discovery/saved-pods.ts";

const mostFileBytes = 1 << 20;
const mostBytes = 4 << 20;
const mostFiles = 256;

/** kubeadm makes these for each node. */
const leaf =
  /^(apiserver(-etcd-client|-kubelet-client)?|front-proxy-client|etcd\/(server|peer|healthcheck-client))\.(crt|key)$/;
const ofOneNode = /^\/etc\/kubernetes\/((manifests[^/]*|tmp)\/|(admin|super-admin|(bootstrap-)?kubelet|controller-manager|scheduler)\.conf$)/; // prettier-ignore

/** Flags that name what a program writes, or a folder. */
const namesNoInput = /(log-path|log-file|-dir|profiling-path)$/;

export const unreadable = (member: string, why: string): QuorateError =>
  new QuorateError("E_CONTROL_PLANE_FILES", `${member}: ${why}`, { where: member });

/** @returns by path; a file that is not there has no entry */
export async function readFiles(host: Host, paths: readonly string[]): Promise<Map<string, Buffer>> {
  const found = new Map<string, Buffer>();
  const reading = (path: string): HostAction => ({
    do: "read-bytes",
    path,
    answer: (bytes) => void (bytes && found.set(path, Buffer.from(bytes))),
  });
  await host.act(paths.map(reading));
  return found;
}

/**
 * The CAs and every file that a flag names; then, as far as the limits allow, the rest of `pki` and of each volume that
 * is mounted read-only, since one file may name another.
 * @throws QuorateError E_CONTROL_PLANE_FILES, or the error of the host
 */
export async function readSharedFiles(
  member: string,
  host: Host,
  pki: string,
  pods: readonly SavedPod[],
): Promise<Pick<ControlPlanePart, "files" | "leftOut">> {
  const isShared = (path: string): boolean =>
    isNodePath(path) && !leaf.test(posix.relative(pki, path)) && !ofOneNode.test(path);
  const named = pods.flatMap(pathsInFlags).filter(({ path }) => isShared(path));
  const volumes = pods.flatMap(({ extraVolumes }) => extraVolumes).filter(({ path }) => isNodePath(path));
  const folders = [pki, ...volumes.filter((one) => one.isReadOnly || one.type === "File").map(({ path }) => path)];
  const needed = [...new Set([...identityPaths(pki), ...named.map(({ path }) => path)])];
  const found = await findFiles(host, [...needed, ...folders]);

  const chosen = new Map<string, FoundFile>();
  for (const path of needed) {
    const file = found.get(path)?.find((one) => one.path === path);
    const isEncryption = named.some((one) => one.path === path && one.name === "encryption-provider-config");
    if (file === undefined && (isEncryption || identityPaths(pki).includes(path)))
      throw unreadable(member, `there is no ${path}`);
    if (file !== undefined && !addWithinLimits(chosen, [file]))
      throw unreadable(member, `${path} is beyond the limits of 1 MiB for one file and 4 MiB for all`);
  }
  const leftOut = volumes.filter(({ type }) => type === "Socket").map(({ path }) => path);
  for (const folder of new Set(folders)) {
    const all = found.get(folder) ?? [];
    const shared = all.filter(({ path }) => isShared(path));
    if (all.length > mostFiles || !addWithinLimits(chosen, shared)) leftOut.push(folder);
  }

  const contents = await readFiles(host, [...chosen.keys()]);
  const files = [...chosen.values()].map(({ path, mode }) => {
    const content = contents.get(path);
    if (content === undefined) throw unreadable(member, `${path} was removed while it was read`);
    return { path, mode, content: content.toString("base64") };
  });
  return { files, leftOut };
}

const pathsInFlags = (pod: SavedPod): { name: string; path: string }[] =>
  flagsOf(pod).flatMap(({ name, value }) => {
    // --tls-sni-cert-key has two paths and some names.
    const paths = namesNoInput.test(name) ? [] : value.split(/[,:]/).filter((word) => word.startsWith("/"));
    return paths.flatMap((path) => pod.onHost(path) ?? []).map((path) => ({ name, path }));
  });

async function findFiles(host: Host, paths: readonly string[]): Promise<Map<string, readonly FoundFile[]>> {
  const found = new Map<string, readonly FoundFile[]>();
  const finding = (path: string): HostAction => ({
    do: "find-files",
    path,
    most: mostFiles + 1,
    answer: (files) => void found.set(path, files),
  });
  await host.act([...new Set(paths)].map(finding));
  return found;
}

/** Adds all of the files, or none. */
function addWithinLimits(chosen: Map<string, FoundFile>, files: readonly FoundFile[]): boolean {
  const all = [...chosen.values(), ...files.filter(({ path }) => !chosen.has(path))];
  const bytes = all.reduce((sum, { size }) => sum + size, 0);
  if (all.length > mostFiles || bytes > mostBytes || files.some(({ size }) => size > mostFileBytes)) return false;
  for (const file of files) chosen.set(file.path, file);
  return true;
}
