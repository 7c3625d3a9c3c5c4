import { useState } from "preact/hooks";
import type { RunRow } from "../../web/protocol.js";
import { call, type Answer } from "../api.js";
import { date, duration, ifKnown } from "../format.js";
import { Card, Table } from "../parts/layout.js";
import { failureNotice, Status } from "../parts/status.js";
import { linkTo, pathOf } from "../route.js";
import { t } from "../words.js";
import type { ViewProps } from "./view.js";

export function Runs({ cluster }: ViewProps) {
  const [older, setOlder] = useState<Answer<readonly RunRow[]>>();
  const rows = older?.value ?? cluster.runs;
  const last = rows.at(-1)?.run;
  const showBefore = async (run: string): Promise<void> =>
    setOlder(await call(`${pathOf("clusters", cluster.id, "runs")}?before=${pathOf(run)}`));
  return (
    <Card title="Runs">
      {failureNotice(older?.refusal)}
      <Table
        rows={rows}
        columns={{
          Time: ({ run, at }) => <a href={linkTo(cluster.id, "runs", run)}>{date(at)}</a>,
          Result: ({ outcome }) => <Status is={outcome} />,
          Command: ({ command }) => <code>{command}</code>,
          User: ({ operator }) => operator,
          Duration: ({ milliseconds }) => ifKnown(milliseconds, duration) ?? "–",
        }}
      />
      <div class="row">
        {older && (
          <button type="button" onClick={() => setOlder(undefined)}>
            {t("Newest")}
          </button>
        )}
        {last && (
          <button type="button" onClick={() => void showBefore(last)}>
            {t("Older")}
          </button>
        )}
      </div>
    </Card>
  );
}
