/** The member's own files were read, and edits of them were tried. That knows more than any line of its log. */
import { byHand, command, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { MistakeKind, TriedEdits } from "../../../observe/settings/edits/tried.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Consequence, Found, Judge } from "../../finding.ts";
import { hasServed } from "../../members/advised-repair.ts";
import { outageOf, shortened } from "../ending/ending.ts";
import { isAbsent, isServing, lastingEnd } from "../ending/runs.ts";
import { spanOf } from "../log-events.ts";

export const settingsMistaken: Judge = {
  id: "settings-mistaken",
  texts: ["conflicting environment variable", "flag provided but not defined", "has a bad unit file setting"],
  cause:
    "the member's unit, environment file, configuration file or manifest has a mistake: etcd exits, misses its data, or listens elsewhere",
  remedy: "make the printed edits, which doctor has tried in memory",
  judge: (evidence) =>
    evidence.members.flatMap((member) => (member.triedEdits ? [findingOf(evidence, member, member.triedEdits)] : [])),
};

/** With the others, etcd may run. */
const endsStart = (kind: MistakeKind): boolean => !["data", "unheard", "ignored", "minor"].includes(kind);

/** What other judges make of the same mistakes, from the log and the files that the wrong settings lead to. */
const ofAnyMistake = `invalid-flag conflicting-variable variable-unset unit-broken manifest-invalid process-exited
  process-failed not-running start-timeout stopped-by-signal peer-url-mismatch`;
const ofKinds: Readonly<Partial<Record<MistakeKind, string>>> = {
  host: "address-not-local file-missing unusable-certificate port-taken",
  unheard: "listed-url-differs peer-unreachable advertised-url wrong-port wrong-scheme scheme-mismatch",
  data: `data-missing damaged-log old-database damaged-database lost-entries
    permission-denied data-directory-unfit join-failed member-count-unequal
    cluster-id-mismatch started-empty founded-anew all-data-lost log-behind-database member-unknown data-inconsistent`,
};

function findingOf(evidence: ClusterEvidence, member: MemberEvidence, tried: TriedEdits): Found {
  const { name } = member;
  const { mistakes, leaves } = tried;
  const end = lastingEnd(member);
  const kinds = mistakes.map(({ kind }) => kind);
  const isFatal = kinds.some(endsStart);
  const isLatent = isServing(member) && leaves === undefined && !kinds.includes("unheard");
  const outage = outageOf(evidence, member);
  const ids = [ofAnyMistake, ...kinds.map((kind) => ofKinds[kind] ?? "")].join(" ").split(/\s+/);
  const explains = [...new Set(ids)].map((id): Consequence =>
    id === "all-data-lost" ? { id } : { id, members: [name] },
  );
  const places = new Set(mistakes.map(({ at }) => at && `${at.path}:${at.line}`));
  return {
    ...(isServing(member) ? ofServing(name, tried, isLatent) : outage),
    ...(end && spanOf([end])),
    certainty: (isFatal || kinds.includes("data")) && !isServing(member) ? "certain" : "likely",
    what: whatOf(name, mistakes, places.size),
    evidence: [
      ...mistakes.map(
        ({ what, at }) => `${at === undefined ? `settings of ${name}` : `${at.path}:${at.line}`}: ${what}`,
      ),
      ...(end === undefined ? [] : [`log of ${name}: ${shortened(end.text)}`]),
    ],
    remedies: remediesOf(evidence, member, tried, isLatent).map((remedy) =>
      isServing(member) && !isFatal ? onlyIf("that change was not meant", remedy) : remedy,
    ),
    loses: leaves && `the writes since the change; they stay in ${leaves}`,
    prevent: kinds.includes("data")
      ? "to move data or a WAL, stop etcd, move the files, and only then change the setting"
      : undefined,
    restoreIsUseless: tried.findsData ? true : undefined,
    explains: isLatent ? [] : [...(isServing(member) ? [] : (outage.explains ?? [])), ...explains],
  };
}

/** One slip may show in several ways, so the mistakes are not counted. */
function whatOf(name: string, [first, second]: TriedEdits["mistakes"], lines: number): string {
  const where = lines > 1 ? `in ${lines} places` : first?.at && `in line ${first.at.line} of ${first.at.path}`;
  return [`the settings of ${name} are wrong`, where].filter(Boolean).join(" ") + (second ? "" : `: ${first?.what}`);
}

function ofServing(
  name: string,
  { leaves }: TriedEdits,
  isLatent: boolean,
): Pick<Found, "members" | "symptom" | "impact" | "breaksRestart"> {
  const members = [name];
  if (isLatent)
    return {
      members,
      symptom: `${name} serves, but its files do not give the start that it had`,
      impact: "risk",
      breaksRestart: true,
    };
  const symptom =
    leaves === undefined ? `${name} runs, but not where it is dialled` : `${name} serves, but not its earlier keys`;
  return { members, symptom, impact: "member" };
}

function remediesOf(evidence: ClusterEvidence, member: MemberEvidence, tried: TriedEdits, isLatent: boolean): Remedy[] {
  const { edits, findsData, supervisor, mistakes } = tried;
  const editing: Remedy = { kind: "edit-files", member: member.name, edits };
  // kubelet starts a changed manifest by itself.
  if (supervisor === "kubelet") return [editing];
  const reload = byHand`run ${command("systemctl", "daemon-reload")} there`;
  if (isLatent && !mistakes.some(({ kind }) => kind === "ignored")) return [editing, reload];
  // A start without the data could bootstrap an empty cluster.
  if (!findsData && hasServed(evidence) && !isServing(member)) return [editing, reload, byHand`run doctor again`];
  return [editing, reload, { kind: isAbsent(member) ? "start" : "restart", members: [member.name] }];
}
