/** Metrics from the members' API. */
import { age, labelled, ofCluster, ofMember, ratio, seconds, whileFresh } from "./metric.ts";

export const memberMetrics = whileFresh("api", [
  ofCluster("voters", "Voters in the member list.", ({ quorum }) => quorum?.voters),
  ofCluster("live_voters", "Voters that answer a read and commit a proposal.", ({ quorum }) => quorum?.live),
  ofCluster("quorum_margin", "Live voters minus the quorum; negative when it is lost.", ({ quorum, verdict }) =>
    verdict?.unreachable === true ? undefined : quorum?.spare,
  ),
  ofCluster("spare_members", "Voters that may still fail.", ({ quorum }) => quorum && Math.max(0, quorum.spare)),
  labelled("alarms", "Members with an alarm of this kind.", ({ alarms }) => {
    const kinds = new Set(["NOSPACE", "CORRUPT", ...(alarms ?? []).map(({ kind }) => kind)]);
    return [...kinds].map((kind) => [{ kind }, alarms?.filter((alarm) => alarm.kind === kind).length]);
  }),
  labelled("member_info", "Role and version of the member.", ({ members }) =>
    members.map(({ name, role, version = "" }) => [{ member: name, role, version }, 1]),
  ),
  ofMember("member_healthy", "Whether the member serves, and no alarm stops writes.", ({ healthy }) => healthy),
  ofMember(
    "member_api_server_ready",
    "With kubeadm: whether the API server on its node is ready.",
    ({ apiServer }) => apiServer?.ready,
  ),
  ofMember("member_desired", "Whether the cluster file names the member.", ({ desired }) => desired),
  ofMember("member_read_seconds", "Duration of the last linearizable read.", ({ latencyMs }) => seconds(latencyMs)),
  ofMember("member_lag_entries", "Raft entries that the member has yet to apply.", ({ lag }) => lag),
  ofMember("member_db_size_bytes", "Size of the database file.", ({ dbBytes }) => dbBytes),
  ofMember("member_db_in_use_bytes", "The part of the file that holds data.", ({ dbInUseBytes }) => dbInUseBytes),
  ofMember("member_db_in_use_ratio", "The same as a share of the file.", (one) => ratio(one.dbInUseBytes, one.dbBytes)),
  ofMember("member_db_quota_bytes", "Size of the file at which writes are rejected.", ({ quotaBytes }) => quotaBytes),
  ofMember("member_learner_age_seconds", "Time for which it was observed as a learner; 0 for a voter.", (one, now) =>
    one.voter === true ? 0 : age(one.learnerSince, now),
  ),
  labelled("member_version_known_bad", "Whether its version has known problems of this level.", ({ members }) =>
    members.flatMap(({ name, versionVerdict: verdict }) =>
      ["warn", "refused"].map((level) => [{ member: name, level }, verdict && verdict === level] as const),
    ),
  ),
]);
