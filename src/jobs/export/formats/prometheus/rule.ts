/** An alert rule, with its section of the runbook and the input of its unit test. */
export interface AlertRule {
  readonly alert: string;
  readonly severity: "critical" | "warning";
  /** Aggregated, so that a second `quorate serve` causes no second alert. */
  readonly expr: string;
  /** Minutes for which the expression must hold; from 1 to 60. */
  readonly minutes: number;
  /** `<member>` stands for the value of that label. It names every label of the alert except `cluster`. */
  readonly summary: string;
  /** The alert has no label `cluster`. */
  readonly ofNoCluster?: true;
  /** What it means, and what to type. */
  readonly runbook: string;
  /** Series with which it fires. */
  readonly fires: Series;
  /** Changes to these series, each of which keeps it quiet. */
  readonly quiet: readonly [Series, ...Series[]];
}

/** A constant, or values in promtool's notation for 90 minutes. Labels that the alert needs are added. */
export type Series = Readonly<Record<string, number | string>>;

export const rising = (perMinute: number, from = 0): string => `${from}+${perMinute}x90`;

export const perMember = (expr: string): string => `max by (cluster, member) (${expr})`;
export const perCluster = (expr: string): string => `max by (cluster) (${expr})`;

/** One of etcd's own metrics. */
export const etcd = (name: string, more?: string): string =>
  `${name}{job="etcd"${more === undefined ? "" : `,${more}`}}`;

/** The 99th percentile of one of etcd's histograms over five minutes, for each member. */
export const percentile = (name: string, more?: string): string =>
  `histogram_quantile(0.99, sum by (cluster, member, le) (rate(${etcd(`${name}_bucket`, more)}[5m])))`;

type Condition = Pick<AlertRule, "expr" | "fires" | "quiet">;

/** A condition on one metric, with a value for which it holds and one for which it does not. */
export const when = (per: typeof perMember, metric: string, test: string, bad: number, good: number): Condition => ({
  ...{ expr: per(`${metric} ${test}`), fires: { [metric]: bad }, quiet: [{ [metric]: good }] },
});

/** A percentile above a number of seconds. It holds when 1 operation in 20 is slower, but not for 1 in 200. */
export function slowerThan(seconds: number, name: string, more?: string): Condition {
  const bucket = (le: number | string): string => `${name}_bucket{le="${le}",grpc_type="unary"}`;
  return {
    expr: `${percentile(name, more)} > ${seconds}`,
    fires: { [bucket(seconds)]: rising(950), [bucket(2 * seconds)]: rising(1000), [bucket("+Inf")]: rising(1000) },
    quiet: [{ [bucket(seconds)]: rising(995) }],
  };
}
