/** The options with which a verb shows Kubernetes' objects in place of keys. */
import type { Command } from "commander";
import { demandNamespace, type ObjectChoice } from "../../data/kubernetes/selection.ts";
import { collect } from "../verb.ts";

export interface ObjectOptions {
  readonly namespace?: string;
  readonly kind?: readonly string[];
  readonly objects?: boolean;
  readonly etcdPrefix?: string;
  readonly showSecrets?: boolean;
  readonly allKinds?: boolean;
}

export const declareEtcdPrefix = (command: Command): Command =>
  command.option("--etcd-prefix <prefix>", "as kube-apiserver's flag; default: /registry");

export const declareShowSecrets = (command: Command): Command =>
  command.option("--show-secrets", "do not mask the data of Kubernetes' Secrets");

export const declareObjects = (command: Command): Command =>
  declareEtcdPrefix(
    command
      .option("--objects", "Kubernetes' objects, of all namespaces and kinds")
      .option("-n, --namespace <name>", "Kubernetes' objects in this namespace")
      .option("--kind <kind>", "Kubernetes' objects of this kind, as for kubectl; repeatable", collect),
  );

/** @returns undefined when no option asks for objects @throws QuorateError E_USAGE */
export function objectChoiceOf(options: ObjectOptions): ObjectChoice | undefined {
  const { objects, namespace, kind, etcdPrefix, showSecrets, allKinds } = options;
  if ((objects ?? namespace ?? kind ?? etcdPrefix ?? showSecrets ?? allKinds) === undefined) return undefined;
  demandNamespace(namespace);
  return { namespace, kinds: kind?.flatMap((list) => list.split(",")), etcdPrefix };
}
