/** The alerts that fire, and those that have ended. */
import type { ClusterState, PastAlert } from "../../web/protocol.js";
import { date, duration } from "../format.js";
import { t, type Word } from "../words.js";
import { CauseText } from "./cause.js";
import { Card, Message, Table, when } from "./layout.js";
import { Notice, Status } from "./status.js";

const shownAtFirst = 5;

/** The message of an alert may name the cause already. */
const causeLine = (message: string, cause: PastAlert["cause"]) =>
  cause &&
  !message.includes(cause.what) && (
    <p>
      <span class="dim">{t("Cause")}:</span> <CauseText {...cause} />
    </p>
  );

/** The repair of a cause is above them, with the verdict. */
export const Alerts = ({ cluster }: { cluster: ClusterState }) => (
  <>
    {cluster.alerts.map(({ kind, severity, message, next, since, cause }) => (
      <Notice is={severity} message={message} next={cause ? undefined : `\`${next}\``}>
        <p class="dim">
          {t(kind as Word)} · {t("since {0}", date(since))}
        </p>
        {causeLine(message, cause)}
      </Notice>
    ))}
  </>
);

export function PastAlerts({ cluster: { pastAlerts = [] } }: { cluster: ClusterState }) {
  const older = pastAlerts.slice(shownAtFirst);
  return (
    <Card title="Past alerts">
      {table(pastAlerts.slice(0, shownAtFirst))}
      {older.length > 0 && (
        <details>
          <summary>{t("{0} more", older.length)}</summary>
          {table(older)}
        </details>
      )}
    </Card>
  );
}

const table = (rows: readonly PastAlert[]) => (
  <Table
    rows={rows}
    columns={{
      Time: ({ since }) => when(since),
      Duration: ({ since, until }) => <time title={date(until)}>{duration(until - since)}</time>,
      Severity: ({ severity }) => <Status is={severity} />,
      Alert: ({ message, cause }) => (
        <>
          <Message text={message} />
          {causeLine(message, cause)}
        </>
      ),
    }}
  />
);
