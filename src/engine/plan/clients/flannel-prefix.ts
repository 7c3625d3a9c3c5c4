/** A delivery changes only the connection. flannel keeps its prefix, unless the cluster file names another. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { ConsumersSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { ClientFacts } from "../../observe/clients/client-facts.ts";
import type { Facts } from "../../observe/facts.ts";
import type { ClientProblem } from "./client-problems.ts";
import { clientsIn, type ClientScene } from "./scene.ts";

/** flanneld waits for ever at a prefix without a network. */
const hasNamedNetwork = ({ seen }: ClientScene): boolean => seen.hasNamedNetwork === true;

/** The values for a client's file of settings. @param isRestore the data that will serve has not been read */
export function consumersFor(scene: ClientScene, { network }: ClientFacts, isRestore = false): ConsumersSpec {
  const { consumers } = scene.spec;
  const { prefix = consumers.flannelPrefix, clusterCidr = consumers.clusterCidr } = network ?? {};
  const changesPrefix = network?.prefixFollowsFile === true && !isRestore && hasNamedNetwork(scene);
  return {
    ...consumers,
    flannelPrefix: changesPrefix ? consumers.flannelPrefix : prefix,
    clusterCidr: consumers.isClusterCidrNamed === true ? consumers.clusterCidr : clusterCidr,
  };
}

/** Names each flannel whose prefix differs from that of the cluster file, and says what becomes of it. */
export function prefixProblems(scene: ClientScene, before: Facts): ClientProblem[] {
  const { flannelPrefix: named, isPrefixNamed } = scene.spec.consumers;
  return clientsIn(scene.spec, before).flatMap(({ client: { name }, own: { network } }): ClientProblem[] => {
    if (isPrefixNamed !== true || network?.prefix === undefined || network.prefix === named) return [];
    const common = { code: "E_CLIENT_OUTDATED", member: undefined, client: name, severity: "warn" } as const;
    const keeps = `${name} keeps the prefix ${network.prefix}, although \`consumers.flannel-prefix\` is ${named}`;
    const otherwise = `write ${network.prefix} into the cluster file`;
    if (!network.prefixFollowsFile) {
      const next = `${otherwise}, or delete --etcd-prefix from the command that starts flanneld`;
      return [{ ...common, message: `${keeps}: its own settings name the prefix`, next, limits: true }];
    }
    if (hasNamedNetwork(scene)) {
      const message = `${name} changes from the prefix ${network.prefix} to ${named}, which \`consumers.flannel-prefix\` names`;
      return [{ ...common, message, next: `its node may get another subnet; to avoid that, ${otherwise}` }];
    }
    const why = scene.seen.hasNamedNetwork === undefined ? "etcd has not told whether it has the" : "etcd has no";
    const write = quorate("export", "flannel", "--write-network");
    const advice = adviceFor(scene.spec, byHand`${otherwise}; or run ${write}, and then ${quorate("up")}`);
    return [{ ...common, message: `${keeps}: ${why} key ${named}/config`, ...advice, limits: true }];
  });
}
