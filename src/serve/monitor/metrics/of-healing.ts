/** Metrics about incidents and healing. */
import type { ClusterState, Incident } from "../state.ts";
import { labelled, ofCluster, oneOf } from "./metric.ts";

const openIncident = ({ incidents }: ClusterState): Incident | undefined =>
  incidents?.find(({ ended }) => ended === undefined);

export const healingMetrics = [
  ofCluster(
    "incident_open",
    "Whether an incident lasts.",
    (state) => state.incidents && openIncident(state) !== undefined,
  ),
  labelled("healing_mode", "1 for the mode of `heal`.", ({ healing }) =>
    oneOf("mode", ["off", "observe", "on"], healing?.mode),
  ),
  ofCluster("healing_paused", "Whether healing is paused.", ({ healing }) => healing && healing.paused !== undefined),
  ofCluster("healing_needs_person", "Whether healing has left the open incident to a person.", (state) =>
    state.healing === undefined || state.healing.mode === "off" ? undefined : openIncident(state)?.left !== undefined,
  ),
  labelled("healing_decisions_total", "Decisions and runs of healing, by their reason.", ({ healing }) =>
    healing?.decisions.map(({ kind, reason, count }) => [{ kind, reason }, count]),
  ),
  labelled("spare_usable", "Whether the spare has passed its last check.", ({ healing }) =>
    healing?.spares.map(({ name, usable }) => [{ spare: name }, usable]),
  ),
];
