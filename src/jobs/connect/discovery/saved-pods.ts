/** Reads the manifests of a control plane: the pods' flags, and what they mount beyond kubeadm's own folders. Pure. */
import { posix } from "node:path";
import { yamlIn } from "../../../base/files/yaml.ts";
import { listAt, objectAt, textAt, valueAt, type Json, type JsonObject } from "../../../data/kubernetes/json.ts";
import { commandOfContainer } from "../../../engine/observe/static-pod.ts";
import { knownFlags } from "../../../engine/observe/flags.ts";
import { flagsOfStart } from "../../../engine/observe/member-start.ts";
import { hostPathOf } from "../../../engine/observe/settings/mounts.ts";

export const programs = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;

/** A volume of the host that kubeadm does not add by itself. */
export interface ExtraVolume {
  readonly path: string;
  /** Kubernetes' type of a hostPath, such as "File"; "" when it has none. */
  readonly type: string;
  readonly isReadOnly: boolean;
  /** As in the manifest. */
  readonly volume: Json;
  readonly mounts: readonly Json[];
}

export interface SavedPod {
  readonly container: JsonObject;
  /** The program, and its arguments. */
  readonly words: readonly string[];
  readonly extraVolumes: readonly ExtraVolume[];
  /** @returns undefined for a path in the container that is in no volume of the host */
  readonly onHost: (path: string) => string | undefined;
}

const ofKubeadm = /^(k8s-certs|ca-certs|kubeconfig|flexvolume-dir|etcd-(data|certs)|etc-pki.*|.+-ca-certificates)$/;

const tidied = (path: string): string => posix.normalize(path).replace(/(.)\/$/, "$1");

export const documentIn = (text: string): JsonObject => objectAt(yamlIn(text) as Json | undefined);

export function podIn(manifest: string): SavedPod {
  const spec = objectAt(documentIn(manifest), "spec");
  const container = objectAt(spec, "containers", 0);
  const volumes = listAt(spec, "volumes")
    .filter((volume) => textAt(volume, "hostPath", "path") !== "")
    .map((volume): ExtraVolume => {
      const mounts = listAt(container, "volumeMounts").filter((one) => textAt(one, "name") === textAt(volume, "name"));
      const isReadOnly = mounts.length > 0 && mounts.every((mount) => valueAt(mount, "readOnly") === true);
      const path = tidied(textAt(volume, "hostPath", "path"));
      return { path, type: textAt(volume, "hostPath", "type"), isReadOnly, volume, mounts };
    });
  const mounts = volumes.flatMap(({ path, mounts: its }) =>
    its.map((mount) => ({ inside: tidied(textAt(mount, "mountPath")), onHost: path })),
  );
  return {
    container,
    words: [...listAt(container, "command"), ...listAt(container, "args")].filter((word) => typeof word === "string"),
    extraVolumes: volumes.filter(({ volume }) => !ofKubeadm.test(textAt(volume, "name"))),
    onHost: (path) => hostPathOf(tidied(path), mounts),
  };
}

/** Each `--name=value` and `--name value`. */
export const flagsOf = ({ words }: SavedPod): { name: string; value: string }[] =>
  words.flatMap((word, index) => {
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = words[index + 1] ?? "";
    return name === undefined ? [] : [{ name, value: value ?? (next.startsWith("-") ? "" : next) }];
  });

/** "" when the pod does not have it. */
export const flagOf = (pod: SavedPod, name: string): string =>
  flagsOf(pod).findLast((flag) => flag.name === name)?.value ?? "";

/** The same for etcd, which has other rules than Kubernetes' programs. */
export function etcdFlagOf({ container, words }: SavedPod, name: string): string {
  return knownFlags(flagsOfStart(commandOfContainer(container, words)) ?? {})[name]?.value ?? "";
}

/** The URL of an API server with these flags at this address. */
export const serverAt = (address: string, apiServer: SavedPod): string =>
  `https://${address.includes(":") ? `[${address}]` : address}:${flagOf(apiServer, "secure-port") || "6443"}`;
