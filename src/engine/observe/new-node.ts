/** Where a node that a restore has made keeps kubeadm's configuration, until the node is registered. */
import { posix } from "node:path";
import type { Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import type { MemberFacts } from "./facts.ts";

export const newNodeFolder = ({ paths }: MemberSpec): string => posix.join(paths.state, "new-node");

export const newNodeFile = (member: MemberSpec): string => posix.join(newNodeFolder(member), "kubeadm.yaml");

export const newNodeFacts = ({ texts }: Reachable, member: MemberSpec): Pick<MemberFacts, "unregistered"> =>
  texts[newNodeFile(member)] === undefined ? {} : { unregistered: true };
