/** Certificates as a table with one line each, and remarks below. */
import { count } from "../base/errors/count.ts";
import type { CertificateRow, Certificates } from "../jobs/certs/certificate-rows.ts";
import type { TextLayout } from "./error-text.ts";
import { titledTable } from "./table.ts";
import { fitted } from "./wrap.ts";

/** An expiry in fewer days than this is highlighted. */
const soon = 30;

/** @param wide print all columns */
export function certsTable({ rows, remarks }: Certificates, layout: TextLayout, wide = false): string[] {
  const { style, width } = layout;
  if (rows.length === 0) return ["There are no certificates yet.", ...fitted(remarks, width)];
  const cells = rows.map((row) => ({
    CERTIFICATE: style.bold(row.use),
    ...(wide && {
      SUBJECT: row.subject,
      NAMES: row.sans.join(" ") || "-",
      USAGES: row.isCA ? "signs" : row.usages.join(" ") || "any",
    }),
    KEY: row.key,
    EXPIRES: expiry(row, style),
    CHAIN: row.chain === undefined ? style.red("not of this CA") : row.chain.slice(1).join(" < ") || issuerOf(row),
    ...(wide && { SEEN: row.places.join(", ") }),
  }));
  return [...titledTable(cells, layout), ...fitted(remarks, width)];
}

const issuerOf = ({ subject, issuer }: CertificateRow): string => (issuer === subject ? "itself" : issuer);

function expiry({ daysLeft, notAfter, revoked }: CertificateRow, style: TextLayout["style"]): string {
  if (revoked?.pending === true) return style.yellow("revocation pending");
  if (revoked !== undefined) return style.red(`revoked ${revoked.at.slice(0, 10)}`);
  const text =
    daysLeft < 0 ? `expired ${count(-daysLeft, "day")} ago` : `${count(daysLeft, "day")} (${notAfter.slice(0, 10)})`;
  return daysLeft < 0 ? style.red(text) : daysLeft < soon ? style.yellow(text) : text;
}
