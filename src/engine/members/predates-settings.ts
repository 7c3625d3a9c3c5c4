/** Debian's package starts etcd before it is configured, and etcd reads its bootstrap settings only once. Pure. */
import { memberIdOf } from "../../adapters/etcd/identity.ts";
import { initialMembers } from "../../cluster-file/flags/initial-cluster.ts";
import { defaultPeerUrl } from "./bootstrapped.ts";

/** Whether the data is from a start without settings. A member that lost its data under this list has another ID. */
export const predatesSettings = (memberId: string | undefined, initialCluster: string | undefined): boolean =>
  initialMembers(initialCluster).length > 1 && memberId === memberIdOf([defaultPeerUrl], "etcd-cluster");
