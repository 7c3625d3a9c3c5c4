import type { CertificateState } from "../../web/protocol.ts";
import { date, dayMs, now, relative } from "../format.ts";
import { Freshness } from "../parts/freshness.tsx";
import { Card, Table } from "../parts/layout.tsx";
import { Notice, Status } from "../parts/status.tsx";
import { language, t, type Word } from "../words.ts";
import { adviceNotice } from "./advice.tsx";
import type { ViewProps } from "./view.ts";

export const soonestFirst = (certificates: readonly CertificateState[]): CertificateState[] =>
  certificates.toSorted((a, b) => a.notAfter - b.notAfter);

function stateOf({ revoked, notAfter }: CertificateState): Word {
  if (revoked) return "revoked";
  return notAfter < now() ? "expired" : notAfter < now() + 30 * dayMs ? "expires soon" : "valid";
}

export const Certificates = ({ cluster, cluster: { certificates } }: ViewProps) => (
  <Card title="Certificates">
    <Freshness cluster={cluster} source="hosts" />
    {certificates?.some((one) => ["expired", "expires soon"].includes(stateOf(one))) && <Renewal cluster={cluster} />}
    {certificates && <Calendar ends={certificates.filter(({ revoked }) => !revoked).map(({ notAfter }) => notAfter)} />}
    <Table
      rows={certificates && soonestFirst(certificates)}
      columns={{
        Use: ({ use }) => wordsOf(use),
        State: (certificate) => <Status is={stateOf(certificate)} />,
        Expires: ({ notAfter }) => `${relative(notAfter)} (${date(notAfter)})`,
        Subject: ({ subject }) => <code>{subject}</code>,
      }}
    />
  </Card>
);

/** Only members have advice. For the CA and for clients, `quorate certs` names the step. */
function Renewal({ cluster }: Pick<ViewProps, "cluster">) {
  const advice = cluster.advice?.filter(({ id }) => id === "certificates-due" || id === "certificates-expired") ?? [];
  if (advice.length > 0) return <>{advice.map(adviceNotice)}</>;
  const next = `\`quorate certs${cluster.flags ?? ""}\``;
  return <Notice is="warning" message={t("A certificate must be renewed.")} next={next} />;
}

/** A use is the name of a member or a client, with a word for its kind. */
function wordsOf(use: string): string {
  const [, client, replaced] = /^client (.+?)( \(replaced\))?$/.exec(use) ?? [];
  if (client !== undefined) return t(replaced === undefined ? "client {0}" : "client {0} (replaced)", client);
  const [, member, kind] = /^(.+) (server|peer)$/.exec(use) ?? [];
  if (member !== undefined) return t(kind === "server" ? "{0} server" : "{0} peer", member);
  return use === "ca" || use === "peer probe" ? t(use) : use;
}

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
