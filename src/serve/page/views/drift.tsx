import { date } from "../format.ts";
import { Freshness } from "../parts/freshness.tsx";
import { Card } from "../parts/layout.tsx";
import { Plan } from "../parts/plan.tsx";
import { driftStatus, Status } from "../parts/status.tsx";
import { t } from "../words.ts";
import type { ViewProps } from "./view.ts";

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
