/** The record of an incident: its causes, what failed and was done in their order, what was lost, and what is left. */
import type { JSX } from "preact";
import type { ClusterState, Incident, IncidentEntry } from "../../web/protocol.ts";
import { clock, date } from "../format.ts";
import { linkTo } from "../route.ts";
import { t, type Word } from "../words.ts";
import { CauseText } from "./cause.tsx";
import { Facts, Message } from "./layout.tsx";
import { Status } from "./status.tsx";

const mostEntries = 6;

const entryWords: Readonly<Record<IncidentEntry["kind"], Word>> = {
  noticed: "noticed",
  waiting: "waiting",
  "not-acting": "left to a person",
  "would-act": "would repair",
  acting: "repairing",
  done: "done",
  failed: "failed",
};

/** A run that a person has started need not be a repair. */
const wordOf = (kind: IncidentEntry["kind"], { id }: IncidentEntry["reason"]): Word =>
  kind === "acting" && id === "run" ? "started" : entryWords[kind];

/** They have a journal, but changed nothing. */
const decisions: readonly IncidentEntry["kind"][] = ["waiting", "not-acting", "would-act"];

interface Line {
  readonly at: number;
  readonly word: Word;
  readonly text: string;
  readonly link?: { readonly run: string; readonly word: Word } | undefined;
}

function linesOf({ began, entries, signs = [] }: Incident): Line[] {
  const ofEntries = entries.map(({ at, kind, reason, run }): Line => ({
    at,
    word: wordOf(kind, reason),
    text: reason.text,
    link: run === undefined ? undefined : { run, word: decisions.includes(kind) ? "Journal" : "Show the run" },
  }));
  const ofSigns = signs.map(({ at, text }): Line => ({ at, word: at > began ? "worse" : "noticed", text }));
  // The first entry has the state in which the incident was opened, which may be that of a later sign.
  const others = ofEntries.filter(({ word }) => word !== "noticed" || signs.length === 0);
  return [...ofSigns, ...others].toSorted((one, other) => one.at - other.at);
}

const causeLines = (causes: NonNullable<Incident["otherCauses"]>): JSX.Element[] =>
  causes.map((cause) => (
    <p>
      <CauseText {...cause} />
    </p>
  ));

interface CourseProps {
  readonly cluster: ClusterState;
  readonly incident: Incident;
  readonly firstCause?: Incident["cause"];
  /** The causes that the card shows already. */
  readonly present?: readonly string[];
}

/** An incident that is over. */
export const Story = ({ cluster, incident }: Pick<CourseProps, "cluster" | "incident">): JSX.Element => (
  <>
    <Facts look="finding" of={{ Cause: incident.cause ? <CauseText {...incident.cause} /> : t("not known") }} />
    <Course cluster={cluster} incident={incident} />
  </>
);

export function Course({ cluster, incident, firstCause, present = [] }: CourseProps): JSX.Element {
  const { left, ended, losses = [] } = incident;
  const others = incident.otherCauses?.filter(({ what }) => !present.includes(what)) ?? [];
  const lines = linesOf(incident);
  // What has failed is never folded away.
  const earlier = lines.slice(0, -mostEntries).filter(({ word }) => word !== "worse");
  const course = (
    <>
      {earlier.length > 0 && (
        <details>
          <summary>{t("Earlier entries: {0}", earlier.length)}</summary>
          <Lines id={cluster.id} lines={earlier} />
        </details>
      )}
      <Lines id={cluster.id} lines={lines.filter((line) => !earlier.includes(line))} />
    </>
  );
  const lost = losses.map(({ run, text }) => (
    <p>
      <Message text={text} /> <a href={linkTo(cluster.id, "runs", run)}>{t("Show the run")}</a>
    </p>
  ));
  const rest = left === undefined ? t("Nothing.") : <Message text={left} />;
  const facts = {
    ...(firstCause && { "Began with": <CauseText {...firstCause} /> }),
    ...(others.length > 0 && { "Further causes": causeLines(others) }),
    "What happened": course,
    ...(lost.length > 0 && { "What was lost": lost }),
    // While the incident lasts, that is the next step at the top of its card.
    ...(ended !== undefined && { "What is left": rest }),
  };
  return <Facts look="finding" of={facts} />;
}

const Lines = ({ id, lines }: { id: string; lines: readonly Line[] }): JSX.Element => (
  <ol class="entries">
    {lines.map(({ at, word, text, link }) => (
      <li>
        <time class="dim" title={date(at)}>
          {clock(at)}
        </time>
        <Status is={word} />
        <span>
          <Message text={text} /> {link && <a href={linkTo(id, "runs", link.run)}>{t(link.word)}</a>}
        </span>
      </li>
    ))}
  </ol>
);
