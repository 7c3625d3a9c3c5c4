import type { ClusterState, MemberState } from "../../web/protocol.js";
import { bytes, duration, ifKnown } from "../format.js";
import { Alerts, PastAlerts } from "../parts/alerts.js";
import { Log, Sizes } from "../parts/examination.js";
import { Freshness } from "../parts/freshness.js";
import { Charts } from "../parts/history.js";
import { Card, Facts, Table, when } from "../parts/layout.js";
import { driftStatus, healthOf, quorumText, readinessOf, Status } from "../parts/status.js";
import { Topology } from "../parts/topology.js";
import { Verdict } from "../parts/verdict.js";
import { linkTo } from "../route.js";
import { t } from "../words.js";
import { soonestFirst } from "./certificates.js";
import type { ViewProps } from "./view.js";

export const Overview = ({ cluster, live }: ViewProps) => (
  <>
    {!live.lost && <Verdict cluster={cluster} live={live} />}
    <Alerts cluster={cluster} />
    {cluster.withoutHosts === undefined &&
      cluster.members
        .filter(({ role }) => role === "silent")
        .map(({ name }) => <Log cluster={cluster} live={live} member={name} />)}
    <div class="grid">
      <Card title="Topology">
        <Topology cluster={cluster} />
      </Card>
      <Card title="Now">
        <Facts of={cluster.withoutHosts ? factsWithoutHosts(cluster) : factsOf(cluster)} />
      </Card>
    </div>
    <Card title="Members">
      <Table
        rows={cluster.members}
        columns={{
          Name: ({ name }) => <a href={linkTo(cluster.id, "members", name)}>{name}</a>,
          Health: (member) => <Status is={healthOf(member)} />,
          Role: ({ role }) => t(role),
          ...(cluster.members.some(({ apiServer }) => apiServer) && {
            "API server": (member: MemberState) => <Status is={readinessOf(member)} />,
          }),
          Version: ({ version }) => version,
          Latency: ({ latencyMs }) => ifKnown(latencyMs, duration),
          Lag: ({ lag }) => lag,
          "DB size": ({ dbBytes }) => bytes(dbBytes),
          "In use": ({ dbInUseBytes }) => bytes(dbInUseBytes),
        }}
      />
    </Card>
    <Charts history={live.history} />
    <Sizes cluster={cluster} live={live} />
    <PastAlerts cluster={cluster} />
    <Freshness cluster={cluster} source="api" />
  </>
);

function factsWithoutHosts(cluster: ClusterState) {
  const { Drift: _drift, "Last drill": _drill, ...facts } = factsOf(cluster);
  const unseen = cluster.members.filter((member) => member.unseen !== undefined).map(({ name }) => name);
  return { ...facts, ...(unseen.length > 0 && { "Not seen": unseen.join(", ") }) };
}

const factsOf = ({ observed, quorum, leader, alarms, hashes, drift, backups, drills, certificates }: ClusterState) => ({
  Quorum: ifKnown(quorum, quorumText),
  Leader: leader,
  Alarms:
    alarms?.length === 0 ? (
      <Status is="no alarms" />
    ) : (
      alarms?.map(({ kind, member }) => <p class="bad">{`✕ ${kind}: ${member}`}</p>)
    ),
  "Data hashes": hashes && (
    <>
      <Status is={hashes.verdict === "open" ? "unknown" : hashes.verdict} /> {hashes.odd.join(", ")}{" "}
      {when(observed.hashes.at)}
    </>
  ),
  Drift: ifKnown(drift?.drifted, driftStatus),
  "Proven backup": when(backups?.latestProven?.at) ?? t("none known"),
  "Last drill": drills[0] ? (
    <>
      <Status is={drills[0].verdict} /> {when(drills[0].at)}
    </>
  ) : (
    t("none")
  ),
  "Next certificate expiry":
    certificates && (when(soonestFirst(certificates).find(({ revoked }) => !revoked)?.notAfter) ?? t("none")),
});
