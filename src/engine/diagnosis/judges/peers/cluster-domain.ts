/** Charts write `cluster.local` into the members' names, and a Kubernetes with another domain resolves none of them. */
import { byHand, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";

/** @returns nothing unless the name is the full one of a Service, or of a pod behind it */
export function correctDomain(host: string | undefined): Remedy[] {
  const domain = /\.svc\.([\w-]+(?:\.[\w-]+)*)\.?$/.exec(host ?? "")?.[1];
  if (domain === undefined) return [];
  return [
    onlyIf(
      `the search line of a pod's /etc/resolv.conf lacks svc.${domain}`,
      byHand`use the cluster domain that it has in the members' URLs (clusterDomain in most charts)`,
    ),
  ];
}
