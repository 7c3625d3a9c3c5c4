/** The survey of the survivors, the choice, and what it loses, as text. */
import { count } from "../base/errors/count.ts";
import { quorateText } from "../base/errors/instructions.ts";
import { mendingNotes } from "../data/salvage/mending.ts";
import type { Diagnosed, Diagnosis, Choice } from "../engine/recovery/diagnosis.ts";
import type { Continuation } from "../engine/copies/continuation.ts";
import { describeDamage } from "../engine/copies/copy.ts";
import { coordinationLines, unlistedLeases } from "./coordination-text.ts";
import { survivorJson } from "./diagnosis-json.ts";
import type { TextLayout } from "./error-text.ts";
import { recoveredUsersTexts } from "./restored-users-text.ts";
import { entryLines, setAsideLines } from "./set-aside-text.ts";
import { table } from "./table.ts";
import { hanging, wrap } from "./wrap.ts";
import type { Invocation } from "../base/errors/advised-command.ts";

const heading = ["MEMBER", "READ", "TERM", "LAST", "COMMIT", "APPLIED", "REVISION", "HASH"];

export function diagnosisLines(
  { diagnosis, survivors }: Diagnosed,
  { width }: TextLayout,
  invocation: Invocation = {},
): string[] {
  const { summary, choice, record, setAside = [] } = diagnosis;
  const rows = survivors.map(survivorJson).map((one) => {
    const last = one.lastIndex && `${one.lastTerm}/${one.lastIndex}`;
    return [one.member, one.source, one.term, last, one.commit, one.consistentIndex, one.revision, one.hash].map(
      (cell) => String(cell ?? "-"),
    );
  });
  // The summary describes the damage of the member that is rebuilt.
  const rebuilt = diagnosis.case === "damaged-member" ? diagnosis.members : [];
  const damages = survivors.flatMap(({ name, damage }) =>
    damage && !rebuilt.includes(name) ? `${describeDamage(name, damage)}.` : [],
  );
  const sentences = [
    ...damages,
    summary,
    ...survivors.flatMap(({ name, isUnchecked }) =>
      isUnchecked ? `The keys of ${name} have not been checked yet.` : [],
    ),
    ...(choice ? [`${choice.why}.`] : []),
  ];
  const item = (text: string): string[] => hanging("  - ", text, width);
  return [
    ...(rows.length > 0 ? [...table([heading, ...rows], width), ""] : []),
    ...sentences.flatMap((sentence) => wrap(sentence, width)),
    ...(choice
      ? [
          "",
          ...wrap(`Continuing from ${choice.survivor} means:`, width),
          ...costs(choice, invocation, record?.bumpTo).flatMap(item),
          ...recoveredUsersTexts(diagnosis).flatMap(item),
        ]
      : []),
    ...leadersLines(diagnosis, width),
    ...(setAside.length > 0 ? ["", ...setAsideLines(setAside, width)] : []),
    "",
  ];
}

function leadersLines({ coordination, record, hasUnlistedLeases }: Diagnosis, width: number): string[] {
  if (hasUnlistedLeases === true) return ["", ...wrap(unlistedLeases, width)];
  if (coordination === "unread") {
    const rule = record?.exact === true ? "" : " Patroni's leader keys, if there are any, are left out all the same.";
    return ["", ...wrap(`The survivor's leaders, locks and leases could not be read beforehand.${rule}`, width)];
  }
  const lines = coordination === undefined ? [] : coordinationLines(coordination, width);
  return lines.length === 0
    ? []
    : ["", "Since writes may be lost, leaders and locks may be those of the past:", ...lines];
}

function costs(
  { loss, source, survivor, staysAlone, saved = 0n }: Choice,
  invocation: Invocation,
  bumpTo = "0",
): string[] {
  const { keep, revision, unapplied, ahead, unread, named } = loss;
  return [
    kept(loss),
    ...(source.mayLackV2
      ? ["Possibly lost: keys of the v2 API, which are not in the database but in the snapshot and the log."]
      : []),
    ...(source.mending === undefined ? [] : [`Possibly lost: ${mendingNotes(source.mending).join("; ")}.`]),
    ...(source.mending !== undefined && saved !== 0n
      ? [`A backup may have those writes: compare this with ${quorateText(invocation, "restore", "--dry-run")}.`]
      : []),
    dropped(loss),
    ...ahead.map(
      (one) =>
        `Lost: later entries on ${one.name} (${one.entries})${one.revision ? `, which is at revision ${one.revision}` : ""}.`,
    ),
    ...(named === undefined
      ? []
      : [
          `Lost: at least ${count(named - keep, "later entry", "later entries")}. A snapshot's name shows entry ${named}, which cannot be read.`,
        ]),
    ...(unread.length > 0
      ? [
          `Possibly lost: writes after revision ${revision} that only ${unread.join(", ")} had. Their number is unknown.`,
        ]
      : []),
    ...(saved === "unknown" ? ["The backup locations could not be read; a backup may have later revisions."] : []),
    ...(saved !== "unknown" && saved > revision + unapplied
      ? [
          `The backups reach revision ${saved}: ${quorateText(invocation, "restore", "--revision", "latest")} loses less.`,
        ]
      : []),
    ...(staysAlone === true ? [] : [`${survivor} will serve clients alone until the others have joined.`]),
    "Alarms will be cleared.",
    bumpTo === "0"
      ? "Clients that saw a later revision will not notice the loss: restart them."
      : `The revision will jump to ${bumpTo} on purpose, and history will be compacted, so that watching clients notice the recovery and list their keys again.`,
  ];
}

function kept({ keep, revision, unapplied }: Continuation): string {
  const all = `Kept: all Raft entries up to ${keep}`;
  if (unapplied <= 0n) return `${all}, which is revision ${revision}.`;
  return `${all}. etcd will replay ${count(unapplied, "entry", "entries")} of its log on top of revision ${revision}.`;
}

function dropped({ dropped: entries, revision, unapplied }: Continuation): string {
  if (entries.length === 0) return "No entry of its Raft log is dropped.";
  const writes = entries.filter((entry) => entry.writes).length;
  const range = writes === 0 ? "" : ` (after ${revision}, up to ${revision + unapplied + BigInt(writes)})`;
  return [
    `Dropped: the entries beyond the commit point, at most ${count(writes, "revision")}${range}. Clients may have been told that they succeeded; --keep-uncommitted keeps them.`,
    ...entryLines(entries),
  ].join("\n");
}
