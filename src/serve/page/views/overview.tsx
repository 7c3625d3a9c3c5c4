import type { Alert, ClusterState, MemberState } from "../../web/protocol.js";
import { bytes, duration, ifKnown } from "../format.js";
import { Alerts, PastAlerts } from "../parts/alerts.js";
import { Clients } from "../parts/clients.js";
import { Sizes } from "../parts/examination.js";
import { Freshness } from "../parts/freshness.js";
import { Healing, Spares } from "../parts/healing.js";
import { Charts } from "../parts/history.js";
import { IncidentCard, PastIncidents } from "../parts/incident.js";
import { Card, Facts, Table, when } from "../parts/layout.js";
import { driftStatus, freeDiskOf, healthOf, quorumText, readinessOf, roleOf, Status } from "../parts/status.js";
import { Topology } from "../parts/topology.js";
import { linkTo } from "../route.js";
import { troubleOf } from "../trouble.js";
import { t } from "../words.js";
import { soonestFirst } from "./certificates.js";
import type { ViewProps } from "./view.js";

export const Overview = ({ cluster, live }: ViewProps) => (
  <>
    {!live.lost && <IncidentCard cluster={cluster} live={live} />}
    <Alerts alerts={otherAlerts({ cluster, live })} />
    <div class="grid">
      <Card title="Topology">
        <Topology cluster={cluster} />
      </Card>
      <Card title="Now">
        <Facts of={cluster.withoutHosts ? factsWithoutHosts(cluster) : factsOf(cluster)} />
      </Card>
      <Healing cluster={cluster} />
    </div>
    <Card title="Members">
      <Table
        rows={cluster.members}
        columns={{
          Name: ({ name }) => <a href={linkTo(cluster.id, "members", name)}>{name}</a>,
          Health: (member) => <Status is={healthOf(member)} />,
          Role: (member) => t(roleOf(member)),
          ...(cluster.members.some(({ apiServer }) => apiServer) && {
            "API server": (member: MemberState) => <Status is={readinessOf(member)} />,
          }),
          Version: ({ version }) => version,
          Latency: ({ latencyMs }) => ifKnown(latencyMs, duration),
          Lag: ({ lag }) => lag,
          "DB size": ({ dbBytes }) => bytes(dbBytes),
          "In use": ({ dbInUseBytes }) => bytes(dbInUseBytes),
          ...(cluster.withoutHosts === undefined && { "Free disk space": freeDiskOf }),
        }}
      />
    </Card>
    <Clients hosts={cluster.clientHosts} />
    <Spares healing={cluster.healing} />
    <Charts cluster={cluster} history={live.history} />
    <Sizes cluster={cluster} live={live} />
    <PastIncidents cluster={cluster} />
    <PastAlerts cluster={cluster} />
    <Freshness cluster={cluster} source="api" />
  </>
);

/** Those that are shown neither in the card of the incident, nor as the problems of the cluster file. */
function otherAlerts({ cluster, live }: Omit<ViewProps, "item">): readonly Alert[] {
  const folded = live.lost ? [] : (troubleOf(cluster, live)?.alerts ?? []);
  const isOfFile = ({ kind }: Alert): boolean => kind === "file-invalid" && cluster.fileProblems.length > 0;
  return cluster.alerts.filter((alert) => !folded.includes(alert) && !isOfFile(alert));
}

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
  "Restore-tested backup": when(backups?.latestProven?.at) ?? t("none known"),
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
