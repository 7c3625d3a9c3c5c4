import { useState } from "preact/hooks";
import type { RunRow } from "../../web/protocol.ts";
import { call, type Answer } from "../api.ts";
import { date, duration, ifKnown } from "../format.ts";
import { Card, Table } from "../parts/layout.tsx";
import { failureNotice, Status } from "../parts/status.tsx";
import { linkTo, pathOf } from "../route.ts";
import { t } from "../words.ts";
import type { ViewProps } from "./view.ts";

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
