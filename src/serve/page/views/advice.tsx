import type { AdviceState } from "../../web/protocol.ts";
import { Freshness } from "../parts/freshness.tsx";
import { Card, Message, Unknown } from "../parts/layout.tsx";
import { Notice } from "../parts/status.tsx";
import { t } from "../words.ts";
import type { ViewProps } from "./view.ts";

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
