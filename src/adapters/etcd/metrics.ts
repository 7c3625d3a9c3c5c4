/** Reads a member's metrics, which its client port serves without a login by password. */
import { within } from "../../base/time/within.ts";
import type { MemberMetrics } from "./cluster.ts";
import { httpGet, type GetOptions } from "./transport/http-get.ts";

/** @returns Prometheus' text format; undefined when it cannot be read within `deadline` milliseconds. Never throws. */
export function readMetricsText(
  clientUrl: string,
  options: Pick<GetOptions, "tls" | "through" | "kept">,
  deadline: number,
): Promise<string | undefined> {
  // The text has 170 kB, and a tenth of that compressed.
  const text = httpGet(clientUrl, "/metrics", { ...options, acceptsGzip: true }, deadline).catch(() => undefined);
  return within(deadline, text, undefined);
}

/** @param text in Prometheus' text format */
export function metricsIn(text: string): MemberMetrics {
  const values = new Map<string, number>();
  for (const [, series = "", written] of text.matchAll(/^(\w+(?:\{.*\})?) (\S+)$/gm)) {
    const value = Number(written);
    if (Number.isFinite(value)) values.set(series, value);
  }
  const bytesOf = (name: string): bigint | undefined => {
    const value = values.get(name);
    // etcd registers a gauge with 0 before it sets it.
    return value === undefined || value === 0 ? undefined : BigInt(Math.round(value));
  };
  return {
    quotaBytes: bytesOf("etcd_server_quota_backend_bytes"),
    dbSizeInUse: bytesOf("etcd_mvcc_db_total_size_in_use_in_bytes"),
    values,
  };
}
