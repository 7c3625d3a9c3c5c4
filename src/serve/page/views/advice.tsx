import type { AdviceState } from "../../web/protocol.js";
import { Freshness } from "../parts/freshness.js";
import { Card, Message, Unknown } from "../parts/layout.js";
import { Notice } from "../parts/status.js";
import { t } from "../words.js";
import type { ViewProps } from "./view.js";

export const Advice = ({ cluster }: ViewProps) => (
  <Card title="Advice">
    <Freshness cluster={cluster} source="hosts" />
    {cluster.advice?.length === 0 ? t("none") : (cluster.advice?.map(adviceNotice) ?? <Unknown />)}
  </Card>
);

export const adviceNotice = ({ severity, member, what, why, do: next, source }: AdviceState) => (
  <Notice is={severity === "warn" ? "warning" : severity} message={member ? `${member}: ${what}` : what} next={next}>
    <p>
      <Message text={why} />
    </p>
    <p class="dim">
      {t("Source")}: {/^https:\/\/\S+$/.test(source) ? <a href={source}>{source}</a> : source}
    </p>
  </Notice>
);
