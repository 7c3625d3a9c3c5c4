import { date } from "../format.js";
import { Freshness } from "../parts/freshness.js";
import { Card } from "../parts/layout.js";
import { Plan } from "../parts/plan.js";
import { driftStatus, Status } from "../parts/status.js";
import { t } from "../words.js";
import type { ViewProps } from "./view.js";

export const Drift = ({ cluster, cluster: { drift } }: ViewProps) => (
  <Card title="What quorate up would do now">
    <Freshness cluster={cluster} source="hosts" />
    {cluster.fileProblems.length > 0 && <p>{t("There is no plan while the cluster file is invalid.")}</p>}
    {drift && (
      <p class="row">
        {driftStatus(drift.drifted)}
        {drift.pendingSince !== undefined && t("since {0}", date(drift.pendingSince))}
        {drift.overdue && <Status is="overdue" />}
      </p>
    )}
    {drift && <Plan plan={drift.plan} />}
  </Card>
);
