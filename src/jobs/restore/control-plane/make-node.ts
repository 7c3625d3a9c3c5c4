/**
 * Makes a host a node of the saved control plane. kubeadm runs in a mount namespace with another directory for
 * manifests, so kubelet never starts an etcd without data. The saved files come through the world, so no plan or
 * journal has them.
 */
import type { Host, HostAction } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { contentOf, identityPaths, type ControlPlanePart } from "../../../data/backup/control-plane-part.ts";
import { newNodeFolder } from "../../../engine/observe/new-node.ts";
import { configurationFiles, mountedFolders, serverOf } from "./node-configuration.ts";
import { readFiles } from "../../backup/control-plane/shared-files.ts";

/** Paths at which a node has other content than the backup. */
export interface Differences {
  /** Of the CAs and the key of service accounts. */
  readonly identity: readonly string[];
  readonly others: readonly string[];
}

export async function differencesOn(host: Host, { files, pki }: ControlPlanePart): Promise<Differences> {
  const paths = files.map(({ path }) => path);
  const present = await readFiles(host, paths);
  const textOf = (bytes: Buffer): string => bytes.toString("latin1").trim();
  const differing = files.flatMap((file) => {
    const own = present.get(file.path);
    return own === undefined || textOf(own) === textOf(contentOf(file)) ? [] : [file.path];
  });
  const isIdentity = (path: string): boolean => identityPaths(pki).includes(path);
  return { identity: differing.filter(isIdentity), others: differing.filter((path) => !isIdentity(path)) };
}

export const otherCa = (name: string, { identity }: Differences): QuorateError =>
  new QuorateError("E_NEW_NODE", `${name} has other CAs or keys than the backup: ${identity.join(", ")}`, {
    where: name,
    next: "check the host in the cluster file, and the backup; if that node's own cluster is not needed, run `kubeadm reset` there",
  });

/** No file of the node is replaced. @throws QuorateError E_NEW_NODE, or the error of the host */
export async function makeNode(host: Host, member: MemberSpec, part: ControlPlanePart): Promise<void> {
  const differences = await differencesOn(host, part);
  if (differences.identity.length > 0) throw otherCa(member.name, differences);
  const configuration = [...configurationFiles(part, member)].flatMap(([path, text]): HostAction[] => [
    { do: "remove", path },
    { do: "add-file", path, mode: "600", bytes: Buffer.from(text) },
  ]);
  await host.act([
    ...part.files.map((file): HostAction => ({
      do: "add-file",
      path: file.path,
      mode: file.mode,
      bytes: contentOf(file),
    })),
    ...configuration,
    {
      do: "prepare-node",
      folder: newNodeFolder(member),
      manifest: member.paths.unit,
      server: serverOf(part, member),
      mounted: mountedFolders(part),
    },
  ]);
}
