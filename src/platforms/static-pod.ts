/** etcd as a static pod of a control plane, which kubeadm and RKE2 both name after its node. */
import type { Command } from "../base/errors/remedy.ts";
import { joinedWord, known, line } from "./words.ts";

/** @param login etcdctl's flags for the certificates in the pod */
export function inStaticPod(
  node: string | undefined,
  { argv }: Command,
  login: readonly string[],
  kubectl: readonly string[] = ["kubectl"],
): Command {
  const exec = [...kubectl, "-n", "kube-system", "exec", joinedWord("etcd-", known(node, "OTHER_NODE")), "--"];
  return line(...exec, ...argv, "--endpoints", "https://127.0.0.1:2379", ...login);
}
