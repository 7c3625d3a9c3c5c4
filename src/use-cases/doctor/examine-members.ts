/** What the members' ports show beyond their status. Every request is bounded, and none changes anything. */
import { valueIn, latestReading } from "../../engine/observe/causes/metrics.js";
import type { ClusterEvidence, MemberEvidence, SourceReport } from "../../engine/observe/evidence/cluster-evidence.js";
import type { ConnectionWorld } from "../../world/world.js";
import { sampleMember, type Sample } from "./sample.js";

export type Samples = ReadonlyMap<string, Sample>;

export async function sampleMembers(
  { members }: ClusterEvidence,
  { cluster, clock }: ConnectionWorld,
  sampleMs: number,
): Promise<Samples> {
  const samples = members.map(async (member): Promise<[string, Sample]> => {
    const { name, api } = member;
    if (api?.url === undefined || !URL.canParse(api.url) || api.state === "unseen") return [name, {}];
    return [name, await sampleMember(cluster.member(api.url), member, clock, sampleMs)];
  });
  return new Map(await Promise.all(samples));
}

export function withSamples(evidence: ClusterEvidence, samples: Samples): ClusterEvidence {
  const members = evidence.members.map((member) => withSample(member, samples.get(member.name) ?? {}));
  return { ...evidence, members, sources: [...evidence.sources, ...members.flatMap(reportsOn)] };
}

function withSample(member: MemberEvidence, { metrics, timings }: Sample): MemberEvidence {
  const { api } = member;
  if (api?.state !== "serving") return { ...member, metrics };
  const reading = latestReading(metrics);
  const quota = valueIn(reading, "etcd_server_quota_backend_bytes") ?? 0;
  const peers = Object.entries(reading?.values ?? {}).flatMap(([series, value]) =>
    value >= 1 ? (/^etcd_network_active_peers\{.*Remote="(\w+)"/.exec(series)?.[1] ?? []) : [],
  );
  const connectedTo = reading === undefined ? api.connectedTo : peers;
  return { ...member, metrics, api: { ...api, timings, connectedTo, quotaBytes: quota > 0 ? quota : api.quotaBytes } };
}

function reportsOn({ name, api, metrics }: MemberEvidence): SourceReport[] {
  if (api === undefined) return [];
  if (api.state !== "serving") return [{ kind: "api", of: name, state: "failed", why: api.why }];
  const ofApi: SourceReport = { kind: "api", of: name, state: "read" };
  if (metrics === undefined) return [ofApi, { kind: "metrics", of: name, state: "failed", why: "/metrics gives none" }];
  const why = metrics.second === undefined ? "only one reading, so no rates" : undefined;
  return [ofApi, { kind: "metrics", of: name, state: "read", why }];
}
