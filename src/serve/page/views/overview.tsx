import type { Alert, ClusterState } from "../../web/protocol.ts";
import { ifKnown } from "../format.ts";
import { Alerts, PastAlerts } from "../parts/alerts.tsx";
import { Clients } from "../parts/clients.tsx";
import { Sizes } from "../parts/examination.tsx";
import { Figures } from "../parts/figures.tsx";
import { Freshness } from "../parts/freshness.tsx";
import { Healing, Spares } from "../parts/healing.tsx";
import { Charts } from "../parts/history.tsx";
import { IncidentCard, LastIncident, LeftOver, PastIncidents } from "../parts/incident.tsx";
import { Card, Facts, when } from "../parts/layout.tsx";
import { Members } from "../parts/members.tsx";
import { driftStatus, Status } from "../parts/status.tsx";
import { Topology } from "../parts/topology.tsx";
import { troubleOf } from "../trouble.ts";
import { t } from "../words.ts";
import { soonestFirst } from "./certificates.tsx";
import type { ViewProps } from "./view.ts";

export function Overview({ cluster, live }: ViewProps) {
  const trouble = troubleOf(cluster, live);
  const card = !live.lost && <IncidentCard cluster={cluster} live={live} />;
  // A risk in a cluster that serves does not displace the figures.
  const isUrgent = trouble?.incident !== undefined || cluster.health !== "healthy";
  const isOver = !live.lost && trouble === undefined;
  return (
    <>
      {isUrgent && card}
      <Figures cluster={cluster} />
      {!isUrgent && card}
      {isOver && <LeftOver cluster={cluster} />}
      <Alerts alerts={otherAlerts({ cluster, live })} />
      <Members cluster={cluster} />
      <Charts cluster={cluster} history={live.history} />
      {isOver && <LastIncident cluster={cluster} />}
      <Clients hosts={cluster.clientHosts} />
      <div class="grid">
        <Card title="Now">
          <Facts of={cluster.withoutHosts ? factsWithoutHosts(cluster) : factsOf(cluster)} />
        </Card>
        <Healing cluster={cluster} />
        <Card title="Topology">
          <Topology cluster={cluster} />
        </Card>
      </div>
      <Spares healing={cluster.healing} />
      <Sizes cluster={cluster} live={live} />
      <PastIncidents cluster={cluster} />
      <PastAlerts cluster={cluster} />
      <Freshness cluster={cluster} source="api" />
    </>
  );
}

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

const factsOf = ({ observed, leader, alarms, hashes, drift, drills, certificates }: ClusterState) => ({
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
