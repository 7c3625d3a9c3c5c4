/** Chooses objects by their keys, so that no other value has to be read. */
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { bytesOf, type Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { KeySet } from "../keys/key-set.ts";
import { parseObjectKey, pluralOf, rootOf, type ObjectKey } from "./object-key.ts";

/** All objects by default. */
export interface ObjectChoice {
  /** The objects in this namespace, and the Namespace itself. */
  readonly namespace?: string | undefined;
  /** As `kubectl get` takes them: "Deployment", "deployments", "deploy", "widgets.example.com". */
  readonly kinds?: readonly string[] | undefined;
  /** kube-apiserver's `--etcd-prefix`; "/registry" by default. */
  readonly etcdPrefix?: string | undefined;
}

export interface Selection {
  readonly root: string;
  /** @param key with one character per byte @returns undefined when it is not chosen */
  objectOf(key: string): ObjectKey | undefined;
}

const shortNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cj: "cronjobs",
    cm: "configmaps",
    crd: "customresourcedefinitions",
    deploy: "deployments",
    ds: "daemonsets",
    ep: "endpoints",
    ev: "events",
    hpa: "horizontalpodautoscalers",
    ing: "ingresses",
    netpol: "networkpolicies",
    no: "nodes",
    ns: "namespaces",
    pdb: "poddisruptionbudgets",
    po: "pods",
    pv: "persistentvolumes",
    pvc: "persistentvolumeclaims",
    rs: "replicasets",
    sa: "serviceaccounts",
    sc: "storageclasses",
    sts: "statefulsets",
    svc: "services",
  }),
);

/** @throws QuorateError E_USAGE for a name that no namespace can have */
export function demandNamespace(namespace: string | undefined): void {
  if (namespace !== undefined && !/^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/.test(namespace))
    throw new QuorateError("E_USAGE", `--namespace ${JSON.stringify(namespace)} is not the name of a namespace`, {
      expected: "up to 63 lower-case letters, digits and dashes",
    });
}

/** @throws QuorateError E_USAGE */
export function selectionOf({ namespace, kinds = [], etcdPrefix }: ObjectChoice): Selection {
  demandNamespace(namespace);
  const root = rootOf(etcdPrefix);
  const matchers = kinds.map(matcherOf);
  const part = `/${namespace ?? ""}`;
  return {
    root,
    objectOf(key) {
      const object = key.includes(part) ? parseObjectKey(root, key) : undefined;
      if (object === undefined) return undefined;
      const home = object.resource === "namespaces" ? object.name : object.namespace;
      if (namespace !== undefined && home !== namespace) return undefined;
      return matchers.length === 0 || matchers.some((matches) => matches(object.resource)) ? object : undefined;
    },
  };
}

function matcherOf(kind: string): (resource: string) => boolean {
  const [word = "", ...domain] = kind.toLowerCase().split(".");
  const group = domain.join(".");
  const plurals = [word, pluralOf(word), shortNames.get(word)];
  // The keys of built-in kinds do not name their group.
  const mayBeBuiltIn = domain.length < 2 || group.endsWith(".k8s.io");
  return (resource) => {
    const dot = resource.indexOf(".");
    if (dot < 0) return mayBeBuiltIn && plurals.includes(resource);
    return plurals.includes(resource.slice(0, dot)) && (group === "" || group === resource.slice(dot + 1));
  };
}

export const nameOfKey = (key: Bytes): string => Buffer.from(bytesOf(key)).toString("latin1");

/** The same keys, of which `list` gives only the chosen objects. */
export function selectedKeys(keys: KeySet, { root, objectOf }: Selection): KeySet {
  return {
    ...keys,
    async *list(prefix, only): AsyncGenerator<KeyValue, void> {
      const isChosen = (key: string): boolean => objectOf(key) !== undefined && only?.(key) !== false;
      for await (const kv of keys.list(root.startsWith(nameOfKey(prefix)) ? root : prefix, isChosen))
        if (isChosen(nameOfKey(kv.key))) yield kv;
    },
  };
}
