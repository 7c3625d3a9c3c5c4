/** Evidence about members a, b, c… as plain values. */
import type { Spec } from "../../src/cluster-file/spec.ts";
import type { HostObservation, Reachable, ServiceFact } from "../../src/adapters/host/host.ts";
import type { MemberStatus } from "../../src/adapters/etcd/cluster.ts";
import type { EndpointObservation } from "../../src/engine/observe/observation.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

export const specAt = (...addresses: string[]): Spec => {
  const spec = sampleSpec({ members: addresses.length });
  const members = spec.members.map((one, index) => ({
    ...one,
    peer: { ...one.peer, address: addresses[index]!, url: `https://${addresses[index]}:2380` },
  }));
  return { ...spec, members };
};

export const hostWith = (memberId: string, service: Partial<ServiceFact> = {}, more: Partial<Reachable> = {}) =>
  ({
    reach: "reachable",
    addresses: [],
    texts: {},
    disks: {},
    listeners: [],
    clockSkew: 0,
    marker: "{}",
    data: { kind: "member", clusterId: "c1", memberId },
    service: { state: "running", logTail: [], ...service },
    ...more,
  }) as HostObservation;

export const hanging: EndpointObservation = { state: "silent", why: "no answer within 5000 ms", kind: "deadline" };
export const refusing: EndpointObservation = { state: "silent", why: "connect ECONNREFUSED", kind: "refused" };

export const answering = (memberId: string, leaderId: string, more = {}): EndpointObservation => ({
  state: "serving",
  status: {
    version: "3.5.30",
    memberId,
    leaderId,
    clusterId: "c1",
    isLearner: false,
    raftIndex: 9n,
    raftAppliedIndex: 9n,
    revision: 5n,
  } as MemberStatus,
  listing: undefined,
  alarms: [],
  ...more,
});
