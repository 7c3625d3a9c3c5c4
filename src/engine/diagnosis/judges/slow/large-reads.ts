import { byHand } from "../../../../base/errors/advice.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding, Judge } from "../../finding.ts";
import { increase, latestValue } from "../metrics.ts";
import { eventsOf } from "../log-events.ts";
import { waiting } from "./consequences.ts";
import { latestEpisode, overlaps, timesOf } from "./episodes.ts";
import { countText, msText } from "./figures.ts";

export const largeReads: Judge = {
  id: "large-reads",
  texts: ["apply request took too long", "range keys from bolt db", "range_response_count"],
  cause: "a client reads thousands of keys or many MiB in one request, again and again",
  remedy: "make that client read in pages, or watch",
  // Such a read may come only every few seconds, and in the totals it is lost among watches and other slow requests.
  needsFullSample: ({ members }) => members.some(hasRecurred),
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const signs = logged(evidence, member) ?? measured(member);
      if (signs === undefined) return [];
      return {
        members: [member.name],
        symptom: `reads at ${member.name} are slow`,
        impact: "slow",
        certainty: "likely",
        remedies: [byHand`make that client read in pages (with a limit), or watch instead of listing again`],
        restoreIsUseless: true,
        explains: [...waiting, { id: "too-little-cpu", members: isBusy(member) ? [member.name] : [] }],
        ...signs,
      };
    }),
};

type Signs = Pick<Finding, "what" | "evidence" | "since" | "until" | "isPast">;

const sentMetric = "etcd_network_client_grpc_sent_bytes_total";
const slowMetric = "etcd_server_slow_apply_total";
const largeBytes = 4 << 20;

/** It is late because it works, not because it gets no CPU. */
const isBusy = ({ metrics }: MemberEvidence): boolean => (increase(metrics, "process_cpu_seconds_total") ?? 0) >= 1;

function logged(evidence: ClusterEvidence, member: MemberEvidence): Signs | undefined {
  const reads = latestEpisode(eventsOf(member, "large-read"), ({ count }) => count >= 5);
  if (reads === undefined) return undefined;
  const isDuring = (kind: string): boolean =>
    latestEpisode(eventsOf(member, kind), (episode) => overlaps(episode, reads)) !== undefined;
  // A large read that only waits for Raft is a victim like any other.
  if (isDuring("raft-wait") && !isDuring("read-work")) return undefined;
  const { key = "", keys, bytes } = reads.fields;
  const answer = eventsOf(member, "large-answer").findLast(({ last = 0 }) => last >= reads.first);
  const client = answer === undefined ? "a client" : `the client at ${answer.fields["remote"]}`;
  const isWellNow = (increase(member.metrics, sentMetric) ?? Infinity) < largeBytes;
  return {
    what: `${client} reads ${countText(Number(keys))} keys (${size(Number(bytes))}) in one request`,
    evidence: [
      `${member.name} logged ${reads.count} such reads, up to ${msText(reads.longestMs)} long, at the key ${key}`,
    ],
    ...timesOf(evidence, member, reads, isWellNow),
  };
}

const hasRecurred = ({ metrics }: MemberEvidence): boolean =>
  (latestValue(metrics, slowMetric) ?? 0) >= 5 && (latestValue(metrics, sentMetric) ?? 0) >= 5 * largeBytes;

function measured(member: MemberEvidence): Signs | undefined {
  const { name, metrics } = member;
  const messages = (method: string): number =>
    increase(metrics, "grpc_server_msg_sent_total", { grpc_method: method }) ?? 0;
  const bytes = increase(metrics, sentMetric) ?? 0;
  const slow = increase(metrics, slowMetric) ?? 0;
  // Backups and watches send much too, and are counted in the same bytes.
  const streamedBytes = (messages("Snapshot") + messages("Watch")) * (64 << 10);
  if (slow === 0 || !hasRecurred(member) || messages("Range") < slow || bytes - streamedBytes < slow * largeBytes)
    return undefined;
  return {
    what: "a client reads many MiB in one request",
    evidence: [`just now ${name} sent ${size(bytes)} to clients, and was slow with ${slow} of their requests`],
  };
}
