/** The alerts that fire, and those that have ended. */
import type { Alert, ClusterState, PastAlert } from "../../web/protocol.ts";
import { date, duration } from "../format.ts";
import { t, type Word } from "../words.ts";
import { CauseText } from "./cause.tsx";
import { Card, Message, Table, when } from "./layout.tsx";
import { Notice, signs, Status, toneOf } from "./status.tsx";

const shownAtFirst = 5;

/** The message of an alert may name the cause already. */
const causeLine = (cause: PastAlert["cause"], isNamed: boolean | undefined) =>
  cause &&
  isNamed !== true && (
    <p>
      <span class="dim">{t("Cause")}:</span> <CauseText {...cause} />
    </p>
  );

/** The repair of a cause is above them, in the card of the incident. */
export const Alerts = ({ alerts }: { alerts: readonly Alert[] }) => (
  <>
    {alerts.map(({ kind, severity, message, next, since, cause, named }) => (
      <Notice is={severity} message={message} next={cause ? undefined : `\`${next}\``}>
        <p class="dim">
          {t(kind as Word)} · {t("since {0}", date(since))}
        </p>
        {causeLine(cause, cause && named?.includes(cause.id))}
      </Notice>
    ))}
  </>
);

/** One line that names the alerts of an incident, and opens to their messages. */
export const FoldedAlerts = ({ alerts }: { alerts: readonly Alert[] }) =>
  alerts.length === 0 ? null : (
    <details class="folded">
      <summary>
        {t("Alerts")}:{" "}
        {alerts.map(({ kind, subject, severity }) => (
          <span class={`tag ${toneOf(severity)}`}>
            {signs[toneOf(severity)]} {t(kind as Word)} {subject}
          </span>
        ))}
      </summary>
      <div class="stack">
        <Alerts alerts={alerts} />
      </div>
    </details>
  );

export function PastAlerts({ cluster: { pastAlerts = [] } }: { cluster: ClusterState }) {
  if (pastAlerts.length === 0) return null;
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
      Alert: ({ message, cause, isCauseNamed }) => (
        <>
          <Message text={message} />
          {causeLine(cause, isCauseNamed)}
        </>
      ),
    }}
  />
);
