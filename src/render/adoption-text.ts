/** The text of an adoption: the cluster's members, the audit, and what else the first change will bring. */
import { count } from "../base/errors/count.ts";
import type { Adoption } from "../jobs/adopt/report-types.ts";
import type { Difference } from "../jobs/adopt/differences.ts";
import { nameOf, type InspectedMember } from "../jobs/connect/discovery/discovered-member.ts";
import { adviceLines } from "./advice-text.ts";
import { diffLines } from "./diff-text.ts";
import type { TextLayout } from "./error-text.ts";
import { spreadLines, titledTable } from "./table.ts";
import { fitted, wrap } from "./wrap.ts";

export function adoptionLines({ members, spec, advice, differences }: Adoption, layout: TextLayout): string[] {
  const { style, width } = layout;
  const version = members[0]?.version ?? "";
  const layouts = [...new Set(members.map(({ layout }) => layout))].join("; ");
  return [
    ...fitted(
      [`${style.bold(spec.name)}  etcd ${version}, ${count(spec.members.length, "member")}; ${layouts}`],
      width,
    ),
    "",
    ...titledTable(members.map(row), layout),
    "",
    style.bold("Audit"),
    ...adviceLines(advice, layout),
    "",
    ...differenceLines(differences, members.length, layout),
  ];
}

const row = (member: InspectedMember): Record<string, string> => ({
  MEMBER: nameOf(member),
  HOST: member.target.host,
  "RUN BY": member.supervisor.kind === "unit" ? `${member.supervisor.name}.service` : member.supervisor.kind,
  AS: member.process?.user ?? (member.supervisor.kind === "unit" ? member.supervisor.fact.user : "-"),
  DATA: member.flags["data-dir"]?.value ?? "-",
});

export function differenceLines(differences: readonly Difference[], size: number, layout: TextLayout): string[] {
  const { style, width } = layout;
  if (differences.length === 0) return [];
  const rows = differences.flatMap(({ flag, now, later, members }) => [
    ...spreadLines("  ", `--${flag}`, style.dim(members.length === size ? "" : members.join(", ")), width),
    ...diffLines([`- ${now ?? "not given"}`, `+ ${later ?? "not given"}`], "      ", layout),
  ]);
  const head = "Nothing is restarted now. The first change will also change these settings, one member at a time:";
  return [...wrap(style.bold(head), width), ...rows, ""];
}

/** The same as data, for --json. */
export const adoptionJson = ({ members, spec, text, advice, differences, problems }: Adoption): object => ({
  cluster: spec.name,
  version: members[0]?.version,
  clusterId: members[0]?.listing.clusterId,
  members: members.map((member) => ({
    name: nameOf(member),
    host: member.target.host,
    layout: member.layout,
    supervisor: member.supervisor.kind,
    unit: member.supervisor.kind === "unit" ? member.supervisor.name : undefined,
    sources: member.sources,
  })),
  advice,
  differences,
  problems,
  file: text,
});
