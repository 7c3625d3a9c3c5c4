/** The certificates of a cluster that others built, and their renewal. Paths are never shortened. */
import { advisedCommand, type Invocation } from "../base/errors/advised-command.ts";
import { count } from "../base/errors/count.ts";
import { namesText, adviceWord } from "../base/errors/advice.ts";
import type {
  CertificateState,
  ClientRestart,
  FileRenewal,
  HostCertificate,
  HostCertificates,
  RenewalEvent,
  RenewalPlan,
} from "../jobs/certs/on-hosts/report.ts";
import type { TextLayout } from "./error-text.ts";
import { fitted } from "./wrap.ts";

const stateTexts: Readonly<Record<CertificateState, string>> = {
  valid: "",
  expired: "",
  due: ", due",
  "not-yet-valid": ", not valid yet",
  revoked: ", revoked",
  "other-ca": ", of another CA",
  "is-ca": ", is a CA",
  "ca-expired": ", its CA has expired",
};

const lifetimeTexts: Readonly<Record<FileRenewal["lifetime"], string>> = {
  "as-before": "the same lifetime",
  "one-year": "one year; it had less",
  "until-ca": "its CA ends then",
  copy: "like its renewed copy",
};

const dateOf = (time: string): string => time.slice(0, 10);

function byHost<Row extends { readonly host: string }>(
  rows: readonly Row[],
  { style }: TextLayout,
  linesOf: (row: Row) => string[],
): string[] {
  return rows.flatMap((row, index) => [
    ...(rows[index - 1]?.host === row.host ? [] : [style.bold(row.host)]),
    ...linesOf(row).map((line) => `  ${line}`),
  ]);
}

function certificateLines(rows: readonly HostCertificate[], layout: TextLayout, wide = false): string[] {
  const { style, width } = layout;
  const pathWidth = Math.max(...rows.map(({ path }) => path.length));
  return byHost(rows, layout, ({ path, uses, state, daysLeft, notAfter, subject, sans, usages, key, copyOf }) => {
    const end = daysLeft < 0 ? `expired ${dateOf(notAfter)}` : `${count(daysLeft, "day")} (${dateOf(notAfter)})`;
    const role = copyOf === undefined ? uses.join(", ") : "copy";
    const text = `${role === "" ? "" : `${role}: `}${end}${stateTexts[state]}`;
    const marked = state === "due" ? style.yellow(text) : style.red(text);
    const shown = state === "valid" ? text : marked;
    const fits = pathWidth + text.length + 4 <= width;
    const details = wide ? [subject, sans.join(" "), [key, ...usages].join(", ")].filter(Boolean) : [];
    return [
      ...(fits ? [`${path.padEnd(pathWidth)}  ${shown}`] : [path, `  ${shown}`]),
      ...fitted(details, width - 4).map((line) => `  ${line}`),
    ];
  });
}

const headings = {
  copies: "These files are copies of certificates in use, and are renewed with them:",
  leaves:
    "The members' CA has also signed these. They may belong to people who have left, so they are renewed only on " +
    "request. Add --also PATH to `certs renew` for each that is still needed. If an API server or " +
    "flanneld on another host uses one, name that host with --ssh instead:",
  foreign: "Other certificates in these directories end soon, or have ended. Renew them with the tool that made them:",
};

function remarkLines(
  { others, otherLeaves, remarks }: Pick<HostCertificates, "others" | "otherLeaves" | "remarks">,
  warnings: readonly string[],
  layout: TextLayout,
): string[] {
  const section = (heading: string, rows: readonly HostCertificate[]): string[] =>
    rows.length === 0 ? [] : ["", ...fitted([heading], layout.width), ...certificateLines(rows, layout)];
  const isLeaf = (row: HostCertificate): boolean =>
    otherLeaves.some(({ host, path }) => host === row.host && path === row.path);
  const marked = [...warnings, ...remarks].map((warning) => `! ${warning}`);
  return [
    ...section(
      headings.copies,
      otherLeaves.filter(({ copyOf }) => copyOf !== undefined),
    ),
    ...section(
      headings.leaves,
      otherLeaves.filter(({ copyOf }) => copyOf === undefined),
    ),
    ...section(
      headings.foreign,
      others.filter((row) => !isLeaf(row)),
    ),
    ...(marked.length === 0 ? [] : ["", ...fitted(marked, layout.width)]),
  ];
}

/** The command has a line of its own, so that it can be copied. */
function renewalHint(
  { certificates, otherLeaves, keeper }: HostCertificates,
  invocation: Invocation,
  { width }: TextLayout,
): string[] {
  const copies = otherLeaves.filter(({ copyOf }) => copyOf !== undefined);
  const due = [...certificates, ...copies].filter(
    ({ uses, state }) => !uses.includes("ca") && (state === "due" || state === "expired"),
  );
  if (due.length === 0) return [];
  const need = `${count(due.length, "certificate needs", "certificates need")} renewal.`;
  if (keeper !== undefined) return ["", ...fitted([`${need} ${keeper}.`], width)];
  const sentence = `${need} This command renews, or explains why it cannot:`;
  const command = advisedCommand(invocation, ["certs", "renew"]).map(adviceWord).join(" ");
  return ["", ...fitted([sentence], width), `  ${command}`];
}

export function hostCertificateLines(
  found: HostCertificates,
  layout: TextLayout,
  wide: boolean,
  invocation: Invocation,
): string[] {
  const { certificates, unknown } = found;
  const lines = certificateLines(certificates, layout, wide);
  return [
    ...(lines.length > 0 ? lines : ["No certificate in use was found."]),
    ...renewalHint(found, invocation, layout),
    ...remarkLines(found, unknown, layout),
  ];
}

function reasonOf({ uses, copyOf }: FileRenewal): string {
  if (copyOf !== undefined) return "copy";
  return uses.length === 0 ? "as requested" : uses.join(", ");
}

function planLines(plan: RenewalPlan, layout: TextLayout): string[] {
  const { renewals, starts, awaited, caKeys, left } = plan;
  const files = byHost(renewals, layout, (file) => [
    `${file.path} (${reasonOf(file)})`,
    `  ends ${dateOf(file.notAfter)} instead of ${dateOf(file.oldNotAfter)} (${lifetimeTexts[file.lifetime]})`,
  ]);
  const idle = left.length === 0 ? "No certificate is to be renewed." : "quorate renews no certificate.";
  const signing = [
    `Sign with ${namesText(caKeys)}.`,
    "Keys, names, usages, owners and modes stay. No running process is restarted.",
    "Each old file is kept as FILE.before-quorate-FINGERPRINT.",
  ];
  const waiting = `Wait until kubelet starts ${namesText(awaited)} again, which can take five minutes.`;
  return [
    ...(files.length > 0 ? [...files, "", ...fitted(signing, layout.width)] : [idle]),
    ...(starts.length > 0 ? fitted([`Start ${namesText(starts)}, where etcd is down.`], layout.width) : []),
    ...(awaited.length > 0 ? fitted([waiting], layout.width) : []),
    ...remarkLines(plan, left, layout),
    ...(files.length + starts.length > 0 ? [""] : []),
  ];
}

export function renewalLines(event: RenewalEvent, layout: TextLayout): string[] {
  switch (event.type) {
    case "renewal-planned":
      return planLines(event.plan, layout);
    case "certificate-renewed":
      return [`Renewed ${event.host}:${event.path}`];
    case "members-started":
      return fitted([`Started ${namesText(event.members)}`], layout.width);
    case "connection-checked":
      return fitted([`${event.passed ? "" : "! "}${event.of}: ${event.text}`], layout.width);
  }
}

/** For the end of a run. Each command has a line of its own, so that it can be copied. */
export function restartLines(restarts: readonly ClientRestart[], { width }: TextLayout): string[] {
  const groups = new Map<string, ClientRestart[]>();
  for (const restart of restarts) {
    const key = JSON.stringify({ ...restart, host: undefined });
    groups.set(key, [...(groups.get(key) ?? []), restart]);
  }
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).flatMap(({ program, command, mayBeDone }) => {
      const hosts = namesText(group.map(({ host }) => host));
      const why = `${program} reads its certificate only at its start.`;
      const when = mayBeDone ? "Unless you have restarted it since the last renewal" : "After the renewal";
      if (command === undefined) return ["", ...fitted([`${why} ${when}, restart it on ${hosts}.`], width)];
      const sentence = `${why} ${when}, run this on ${hosts}. Unlike a plain restart, it does not restart the units that require it, such as Docker:`;
      return ["", ...fitted([sentence], width), `  ${command}`];
    }),
  );
}
