/** What a search that has found nothing says about the rest. Pure. */
import type { PassedOver } from "../../../adapters/host/host.ts";

const mostNamed = 5;

/** Names with "etcd" come first. @returns undefined when nothing was passed over */
export function passedOverText(all: readonly PassedOver[]): string | undefined {
  const distinct = [...new Map(all.map((one) => [one.name, one])).values()];
  if (distinct.length === 0) return undefined;
  const named = distinct
    .toSorted((a, b) => Number(b.name.includes("etcd")) - Number(a.name.includes("etcd")))
    .slice(0, mostNamed)
    .map(({ name, reason }) => `${name} was passed over, since ${reason}`);
  const rest = distinct.length > mostNamed ? [`and ${distinct.length - mostNamed} more`] : [];
  return [...named, ...rest].join("; ");
}
