/** What a pod's container gets at its start: variables, arguments, and the files of Secrets and ConfigMaps. */
import { posix } from "node:path";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import type { Kubectl } from "./kubectl.ts";
import type { KeySources, Pod, PodContainer, Variable } from "./objects.ts";

type Kind = "secret" | "configmap";
type Keys = Readonly<Record<string, string>>;

/** Reads each Secret and ConfigMap once. They stay in memory. */
export class KeyStore {
  readonly #kubectl: Kubectl;
  readonly #warn: (line: string) => void;
  readonly #read = new Map<string, Promise<Keys>>();

  /** @param warn called for each that may not be read; it then counts as empty */
  constructor(kubectl: Kubectl, warn: (line: string) => void) {
    this.#kubectl = kubectl;
    this.#warn = warn;
  }

  keysOf(kind: Kind, name: string): Promise<Keys> {
    const object = `${kind}/${name}`;
    const keys = this.#read.get(object) ?? this.#get(kind, object);
    this.#read.set(object, keys);
    return keys;
  }

  async #get(kind: Kind, object: string): Promise<Keys> {
    try {
      const [{ data = {} } = {}] = await this.#kubectl.get<{ data?: Keys }>(object);
      const decoded = (value: string): string => (kind === "secret" ? Buffer.from(value, "base64").toString() : value);
      return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, decoded(value)]));
    } catch (error) {
      if (!(error instanceof QuorateError) || error.code !== "E_CONTAINER_DENIED") throw error;
      this.#warn(`${object} was not read: ${error.message}; ${error.next}`);
      return {};
    }
  }
}

/** Kubernetes leaves a name that it does not know as it is. */
export const expanded = (text: string, variables: Keys): string =>
  text.replace(/\$\$|\$\(([^()]+)\)/g, (whole, name: string | undefined) => {
    if (name === undefined) return "$";
    return Object.hasOwn(variables, name) ? (variables[name] ?? "") : whole;
  });

export async function environmentOf(pod: Pod, container: PodContainer, store: KeyStore): Promise<Keys> {
  const variables: Record<string, string> = {};
  for (const { prefix = "", configMapRef, secretRef } of container.envFrom ?? []) {
    const keys = {
      ...(configMapRef && (await store.keysOf("configmap", configMapRef.name))),
      ...(secretRef && (await store.keysOf("secret", secretRef.name))),
    };
    for (const [key, value] of Object.entries(keys)) variables[`${prefix}${key}`] = value;
  }
  for (const variable of container.env ?? []) {
    const { name, value = "", valueFrom } = variable;
    const resolved = valueFrom === undefined ? expanded(value, variables) : await valueOf(variable, pod, store);
    if (resolved !== undefined) variables[name] = resolved;
  }
  return variables;
}

/** Secrets of other programs in the same container are none of quorate's business. */
async function valueOf({ name, valueFrom = {} }: Variable, pod: Pod, store: KeyStore): Promise<string | undefined> {
  const { fieldRef, configMapKeyRef: ofMap, secretKeyRef: ofSecret } = valueFrom;
  if (ofMap !== undefined) return (await store.keysOf("configmap", ofMap.name))[ofMap.key];
  if (ofSecret !== undefined && name.includes("ETCD"))
    return (await store.keysOf("secret", ofSecret.name))[ofSecret.key];
  return fieldRef && fieldOf(pod, fieldRef.fieldPath);
}

function fieldOf({ metadata, spec, status }: Pod, path: string): string | undefined {
  const [, part, key = ""] = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path) ?? [];
  if (part === "labels" || part === "annotations") return metadata[part]?.[key];
  const fields: Readonly<Record<string, string | undefined>> = {
    "metadata.name": metadata.name,
    "metadata.namespace": metadata.namespace,
    "spec.nodeName": spec.nodeName,
    "status.podIP": status?.podIP,
    "status.hostIP": status?.hostIP,
  };
  return fields[path];
}

/** @returns undefined unless a Secret or a ConfigMap is mounted there */
export async function mountedFile(
  path: string,
  { spec }: Pod,
  { volumeMounts = [] }: PodContainer,
  store: KeyStore,
): Promise<string | undefined> {
  const [mount] = volumeMounts
    .filter(({ mountPath }) => !posix.relative(mountPath, path).startsWith(".."))
    .toSorted((a, b) => b.mountPath.length - a.mountPath.length);
  const volume = spec.volumes?.find(({ name }) => name === mount?.name);
  if (mount === undefined || volume === undefined) return undefined;
  const inVolume = posix.join(mount.subPath ?? "", posix.relative(mount.mountPath, path));
  for (const source of volume.projected?.sources ?? [volume]) {
    const text = await fileIn(source, inVolume, store);
    if (text !== undefined) return text;
  }
  return undefined;
}

async function fileIn({ secret, configMap }: KeySources, file: string, store: KeyStore): Promise<string | undefined> {
  const name = secret?.secretName ?? secret?.name ?? configMap?.name;
  const items = (secret ?? configMap)?.items;
  const key = items === undefined ? file : items.find(({ path }) => path === file)?.key;
  if (name === undefined || key === undefined) return undefined;
  return (await store.keysOf(secret === undefined ? "configmap" : "secret", name))[key];
}
