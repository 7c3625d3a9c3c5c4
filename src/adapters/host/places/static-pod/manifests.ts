/** The manifests of a node, as arguments of the scripts. */
import { posix } from "node:path";
import { quote, quotePath } from "../../quote.ts";

/** The API server comes first. */
export const controlPlanePrograms = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;

/** Beside kubelet's folder, so that a manifest moves by one rename, and `kubeadm reset` leaves it alone. */
const stoppedFolder = (manifest: string): string => `${posix.dirname(manifest)}.stopped`;

/** Where a manifest lies while its pod is stopped. */
export const stoppedManifest = (manifest: string): string =>
  posix.join(stoppedFolder(manifest), posix.basename(manifest));

const folderArguments = (manifest: string): string[] => [
  quotePath(posix.dirname(manifest)),
  quotePath(stoppedFolder(manifest)),
];

/** MANIFEST_FOLDER STOPPED_FOLDER PROGRAM:FILE for etcd. @param manifest that of etcd */
export const etcdArguments = (manifest: string): string[] => [
  ...folderArguments(manifest),
  quote(`etcd:${posix.basename(manifest)}`),
];

/** The same for the pods that depend on etcd. */
export const controlPlaneArguments = (manifest: string): string[] => [
  ...folderArguments(manifest),
  ...controlPlanePrograms.map((program) => quote(`${program}:${program}.yaml`)),
];
