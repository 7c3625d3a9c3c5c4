/** What the nodes of kubeadm's control plane share. With it, new hosts become nodes. It is always encrypted. */
import { posix } from "node:path";
import * as z from "zod/mini";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Backup } from "./backup.ts";
import { readJson } from "./fetch.ts";
import type { Store } from "./store.ts";

// oxlint-disable-next-line no-control-regex -- control characters are what is refused
const plainPath = /^\/[^\u0000-\u001f\u007f]*[^\u0000-\u001f\u007f/]$/;

export const isNodePath = (path: string): boolean => plainPath.test(path) && posix.normalize(path) === path;

const path = z.string().check(z.refine(isNodePath));

const partShape = z.object({
  format: z.literal(1),
  /** The node that was read, and the names of all members in the cluster file. */
  node: z.string(),
  nodes: z.array(z.string()),
  /** The folder with the CAs. */
  pki: path,
  /** `mode` is octal, and `content` is base64. */
  files: z.array(z.object({ path, mode: z.string().check(z.regex(/^[0-7]{3}$/)), content: z.string() })),
  /** What the pods mount and the part lacks: sockets, and what is beyond the limits. */
  leftOut: z.array(z.string()),
  /** The node's manifests by program. They have edits by hand, which kubeadm's configuration lacks. */
  manifests: z.record(z.string().check(z.regex(/^[a-z-]+$/)), z.string()),
  /** YAML, from kubeadm's ConfigMaps. */
  clusterConfiguration: z.string(),
  kubeletConfiguration: z.string(),
});

export type ControlPlanePart = z.infer<typeof partShape>;

/** Both are absent when the cluster file does not ask for the part. */
export interface ControlPlaneReading {
  readonly part?: ControlPlanePart;
  /** Why it could not be read. */
  readonly missing?: string;
}

const identityFiles = [
  ...["ca", "front-proxy-ca", "etcd/ca"].flatMap((name) => [`${name}.crt`, `${name}.key`]),
  "sa.key",
  "sa.pub",
];

/** The CAs and the key of service accounts: nodes in which these differ belong to different clusters. */
export const identityPaths = (pki: string): string[] => identityFiles.map((name) => posix.join(pki, name));

export const contentOf = ({ content }: ControlPlanePart["files"][number]): Buffer => Buffer.from(content, "base64");

/** @returns undefined when the backup has none @throws like `fetchSnapshot` */
export async function fetchControlPlane(store: Store, backup: Backup): Promise<ControlPlanePart | undefined> {
  const { controlPlane } = backup.manifest.parts;
  return controlPlane && readJson(store, backup, controlPlane, partShape);
}

export const controlPlaneFailure = (backup: string, why: string): QuorateError =>
  new QuorateError("E_CONTROL_PLANE_FILES", `backup ${backup} is stored without the control plane's files: ${why}`, {
    remedies: [byHand`correct that, and run ${quorate("backup")}`],
  });
