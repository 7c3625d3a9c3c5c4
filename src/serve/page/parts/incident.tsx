/** One incident is one card: its cause, what was done, and what is left. Its alerts and logs are folded into it. */
import type { ComponentChildren } from "preact";
import type { ClusterState, Incident, IncidentEntry } from "../../web/protocol.js";
import { clock, date, duration, now } from "../format.js";
import { linkTo } from "../route.js";
import { isRepairing, troubleOf } from "../trouble.js";
import type { ViewProps } from "../views/view.js";
import { t, type Word } from "../words.js";
import { FoldedAlerts } from "./alerts.js";
import { CauseFacts, CauseText } from "./cause.js";
import { ActionButton } from "./consent.js";
import { LogLines } from "./examination.js";
import { Card, Facts, Message } from "./layout.js";
import { clusterHealthOf, Notice, Status, toneOf } from "./status.js";
import { Cautions, Remainder, WithoutCause } from "./verdict.js";

type Props = Omit<ViewProps, "item">;

/** An incident that is over keeps its card for so long. */
const recentMs = 3_600_000;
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

const activityIn = (incident: Incident | undefined): Word =>
  incident?.entries.findLast(({ kind }) => kind === "acting")?.reason.id === "run" ? "being changed" : "being repaired";

/** They have a journal, but changed nothing. */
const decisions: readonly IncidentEntry["kind"][] = ["waiting", "not-acting", "would-act"];

/** The present trouble. */
export function IncidentCard({ cluster, live }: Props) {
  const trouble = troubleOf(cluster, live);
  if (trouble === undefined) return null;
  const { incident, cause, lacksCause, diagnosis, summary, next } = trouble;
  const isBusy = isRepairing(cluster);
  const standing = cluster.health === "healthy" ? trouble.state : clusterHealthOf(cluster);
  const title = incident === undefined && cluster.health === "healthy" ? "Diagnosis" : "Incident";
  const silent = cluster.withoutHosts ? [] : cluster.members.filter(({ role }) => role === "silent");
  return (
    <Frame title={title} state={isBusy ? activityIn(incident) : standing} incident={incident}>
      <p class="row">
        <b class="grow">{summary === undefined ? t("All members serve.") : <Message text={summary} />}</b>
        {summary !== undefined && !isBusy && <ActionButton live={live} action="fix" />}
      </p>
      <Cautions diagnosis={diagnosis} />
      {cause ? (
        <CauseFacts cause={{ ...cause, next: next ?? cause.next }} hidesAdvice={next === undefined} />
      ) : (
        <WithoutCause lacksCause={lacksCause} next={next} />
      )}
      {trouble.otherCauses.map((other) => (
        <details key={`${other.id} ${other.members.join()}`}>
          <summary>
            <span class="dim">{t("Also found")}:</span> <CauseText {...other} />
          </summary>
          <CauseFacts cause={other} />
        </details>
      ))}
      <Remainder diagnosis={diagnosis} />
      {incident && <Course cluster={cluster} incident={incident} firstCause={trouble.firstCause} />}
      <FoldedAlerts alerts={trouble.alerts} />
      {silent.map(({ name }) => (
        <details key={name} open={lacksCause}>
          <summary>{t("Log of {0}", name)}</summary>
          <div class="stack">
            <LogLines cluster={cluster} live={live} member={name} />
          </div>
        </details>
      ))}
    </Frame>
  );
}

function recentIncident({ incidents }: ClusterState): Incident | undefined {
  const last = incidents?.[0];
  return last?.ended === undefined || now() - last.ended > recentMs ? undefined : last;
}

/** The task that an incident has left, which must be seen although its card is further down. */
export function LeftOver({ cluster }: { cluster: ClusterState }) {
  const left = recentIncident(cluster)?.left;
  return left === undefined ? null : <Notice is="needs a person" message={left} />;
}

export function LastIncident({ cluster }: { cluster: ClusterState }) {
  const last = recentIncident(cluster);
  if (last === undefined) return null;
  return (
    <Frame title="Last incident" state={endOf(last)} incident={last}>
      <Story cluster={cluster} incident={last} />
    </Frame>
  );
}

export function PastIncidents({ cluster }: { cluster: ClusterState }) {
  const past = cluster.incidents?.filter(({ ended }) => ended !== undefined) ?? [];
  if (past.length === 0) return null;
  return (
    <Card title="Past incidents">
      {past.map((incident) => (
        <details key={incident.id}>
          <summary>
            <Status is={endOf(incident)} /> <span class="dim">{spanOf(incident)}:</span>{" "}
            <Message text={incident.cause?.what ?? incident.entries[0]?.reason.text ?? ""} />
          </summary>
          <Story cluster={cluster} incident={incident} />
        </details>
      ))}
    </Card>
  );
}

const endOf = ({ left }: Incident): Word => (left === undefined ? "resolved" : "needs a person");

const spanOf = ({ began, ended }: Incident): string =>
  ended === undefined ? t("since {0}", date(began)) : t("{0}, for {1}", date(began), duration(ended - began));

const Frame = (props: { title: Word; state: Word; incident: Incident | undefined; children: ComponentChildren }) => (
  <section class={`card incident ${toneOf(props.state)}`}>
    <div class="row">
      <h2>{t(props.title)}</h2>
      <Status is={props.state} />
      {props.incident && <span class="dim end">{spanOf(props.incident)}</span>}
    </div>
    {props.children}
  </section>
);

/** An incident that is over. */
const Story = ({ cluster, incident }: { cluster: ClusterState; incident: Incident }) => (
  <>
    <Facts look="finding" of={{ Cause: incident.cause ? <CauseText {...incident.cause} /> : t("not known") }} />
    <Course cluster={cluster} incident={incident} />
  </>
);

interface CourseProps {
  readonly cluster: ClusterState;
  readonly incident: Incident;
  readonly firstCause?: Incident["cause"];
}

function Course({ cluster, incident, firstCause }: CourseProps) {
  const { entries, left, ended } = incident;
  const earlier = entries.slice(0, -mostEntries);
  const done = (
    <>
      {earlier.length > 0 && (
        <details>
          <summary>{t("Earlier entries: {0}", earlier.length)}</summary>
          <Entries id={cluster.id} entries={earlier} />
        </details>
      )}
      <Entries id={cluster.id} entries={entries.slice(-mostEntries)} />
    </>
  );
  const rest = left === undefined ? t("Nothing.") : <Message text={left} />;
  const facts = {
    ...(firstCause && { "Began with": <CauseText {...firstCause} /> }),
    "What was done": done,
    // While the incident lasts, that is the next step at the top of its card.
    ...(ended !== undefined && { "What is left": rest }),
  };
  return <Facts look="finding" of={facts} />;
}

const Entries = ({ id, entries }: { id: string; entries: readonly IncidentEntry[] }) => (
  <ol class="entries">
    {entries.map(({ at, kind, reason, run }) => (
      <li>
        <time class="dim" title={date(at)}>
          {clock(at)}
        </time>
        <Status is={wordOf(kind, reason)} />
        <span>
          <Message text={reason.text} />{" "}
          {run !== undefined && (
            <a href={linkTo(id, "runs", run)}>{t(decisions.includes(kind) ? "Journal" : "Show the run")}</a>
          )}
        </span>
      </li>
    ))}
  </ol>
);
