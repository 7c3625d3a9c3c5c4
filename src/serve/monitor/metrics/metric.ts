/** How a metric is declared. A value that is unknown has no sample: 0 would be a claim. */
import type { ClusterState, MemberState, Source } from "../state.ts";

export type Value = number | boolean | undefined;
export type Sample = readonly [labels: Readonly<Record<string, string>>, value: Value];

export interface Metric {
  /** Without the prefix `quorate_`. A name that ends with `_total` is a counter, any other a gauge. */
  readonly name: string;
  readonly help: string;
  /** @param now milliseconds since the epoch */
  readonly samples: (state: ClusterState, now: number) => readonly Sample[];
}

type Read<T, V = Value> = (from: T, now: number) => V;

export const labelled = (name: string, help: string, read: Read<ClusterState, Sample[] | undefined>): Metric => ({
  ...{ name, help },
  samples: (state, now) => read(state, now) ?? [],
});

export const ofCluster = (name: string, help: string, read: Read<ClusterState>): Metric =>
  labelled(name, help, (state, now) => [[{}, read(state, now)]]);

export const ofMember = (name: string, help: string, read: Read<MemberState>): Metric =>
  labelled(name, help, ({ members }, now) => members.map((member) => [{ member: member.name }, read(member, now)]));

/** The same metrics, without samples while the observation that they come from is out of date. */
export const whileFresh = (source: Source, metrics: readonly Metric[]): Metric[] =>
  metrics.map(({ name, help, samples }) =>
    labelled(name, help, (state, now) => (state.observed[source].stale ? [] : [...samples(state, now)])),
  );

/** One sample for each possible value of a label: 1 for the actual one. */
export const oneOf = <T extends string>(label: string, all: readonly T[], actual: T | undefined): Sample[] =>
  actual === undefined ? [] : all.map((value) => [{ [label]: value }, value === actual]);

export const seconds = (milliseconds: number | undefined): Value =>
  milliseconds === undefined ? undefined : milliseconds / 1_000;

export const age = (since: number | undefined, now: number): Value =>
  since === undefined ? undefined : seconds(Math.max(0, now - since));

export const ratio = (part: number | undefined, whole: number | undefined): Value =>
  part === undefined || whole === undefined || whole <= 0 ? undefined : part / whole;
