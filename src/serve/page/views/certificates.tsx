import type { CertificateState } from "../../web/protocol.js";
import { date, dayMs, now, relative } from "../format.js";
import { Freshness } from "../parts/freshness.js";
import { Card, Table } from "../parts/layout.js";
import { Status } from "../parts/status.js";
import { language, t, type Word } from "../words.js";
import type { ViewProps } from "./view.js";

export const soonestFirst = (certificates: readonly CertificateState[]): CertificateState[] =>
  certificates.toSorted((a, b) => a.notAfter - b.notAfter);

function stateOf({ revoked, notAfter }: CertificateState): Word {
  if (revoked) return "revoked";
  return notAfter < now() ? "expired" : notAfter < now() + 30 * dayMs ? "expires soon" : "valid";
}

export const Certificates = ({ cluster, cluster: { certificates } }: ViewProps) => (
  <Card title="Certificates">
    <Freshness cluster={cluster} source="hosts" />
    {certificates && <Calendar ends={certificates.filter(({ revoked }) => !revoked).map(({ notAfter }) => notAfter)} />}
    <Table
      rows={certificates && soonestFirst(certificates)}
      columns={{
        Use: ({ use }) => use,
        State: (certificate) => <Status is={stateOf(certificate)} />,
        Expires: ({ notAfter }) => `${relative(notAfter)} (${date(notAfter)})`,
        Subject: ({ subject }) => <code>{subject}</code>,
      }}
    />
  </Card>
);

/** This month and the next twelve, each with the number of certificates that expire in it. */
function Calendar({ ends }: { ends: readonly number[] }) {
  const today = new Date(now());
  const start = (ahead: number): Date => new Date(today.getFullYear(), today.getMonth() + ahead);
  const month = (_: unknown, ahead: number) => {
    const count = ends.filter((end) => end >= start(ahead).getTime() && end < start(ahead + 1).getTime()).length;
    return (
      <li>
        <p class="dim">{start(ahead).toLocaleDateString(language(), { year: "numeric", month: "short" })}</p>
        {count === 0 ? "–" : <b>{t("{0} due", count)}</b>}
      </li>
    );
  };
  return (
    <ol class="calendar" aria-label={t("Expiries by month")}>
      {Array.from({ length: 13 }, month)}
    </ol>
  );
}
