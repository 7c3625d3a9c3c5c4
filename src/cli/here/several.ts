/** The error for a machine with several etcd, which offers them cluster by cluster. */
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Offer } from "../../jobs/connect/here/here.ts";

/** Clusters that began with the same settings have the same ID, and then their members have the same IDs too. */
function byCluster(offers: readonly Offer[]): Offer[][] {
  const clusters: Offer[][] = [];
  for (const offer of offers) {
    const { clusterId, memberId } = offer;
    const isPeer = (other: Offer): boolean => other.clusterId === clusterId && other.memberId !== memberId;
    const own = clusterId === undefined ? undefined : clusters.find((members) => members.every(isPeer));
    if (own === undefined) clusters.push([offer]);
    else own.push(offer);
  }
  return clusters;
}

const flagsOf = ({ words }: Offer): string => `\`${words.map(adviceWord).join(" ")}\``;

function clusterText([first, ...others]: readonly Offer[]): string {
  if (first === undefined) return "";
  const text = `${flagsOf(first)} for ${first.title}${first.url === undefined ? "" : ` at ${first.url}`}`;
  if (others.length === 0) return text;
  return `${text}, in the cluster ${first.clusterId} (its other members: ${others.map(flagsOf).join(", ")})`;
}

function countText(offers: readonly Offer[], clusters: number): string {
  if (offers.some(({ clusterId }) => clusterId === undefined)) return `${offers.length} etcd`;
  return clusters === 1 ? `${offers.length} members of one cluster` : `${clusters} clusters`;
}

export function several(offers: readonly Offer[]): QuorateError {
  const clusters = byCluster(offers);
  return new QuorateError("E_ADOPT_SEVERAL", `${countText(offers, clusters.length)} were found on this machine`, {
    next: `choose with ${clusters.map(clusterText).join("; or ")}; or name a cluster file with --file`,
  });
}
