import { date } from "../format.js";
import { Card } from "../parts/layout.js";
import { Status } from "../parts/status.js";
import { linkTo } from "../route.js";
import { t } from "../words.js";
import type { ViewProps } from "./view.js";

export const Drills = ({ cluster: { id, drills } }: ViewProps) => (
  <Card title="Drills">
    {drills.length === 0 && <p class="dim">{t("none")}</p>}
    {drills.map(({ name, at, verdict, run, report }, index) => (
      <details key={at} open={index === 0}>
        <summary>
          <Status is={verdict} /> {name} <span class="dim">{date(at)}</span>
        </summary>
        <pre lang="en">{report.join("\n")}</pre>
        {run && <a href={linkTo(id, "runs", run)}>{t("Journal")}</a>}
      </details>
    ))}
  </Card>
);
