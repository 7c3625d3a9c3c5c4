/** One incident is one card: its cause, what was done, and what is left. Its alerts and logs are folded into it. */
import type { ComponentChildren } from "preact";
import type { ClusterState, Finding, Incident } from "../../web/protocol.ts";
import { date, duration, now } from "../format.ts";
import { isRepairing, troubleOf } from "../trouble.ts";
import type { ViewProps } from "../views/view.ts";
import { t, type Word } from "../words.ts";
import { FoldedAlerts } from "./alerts.tsx";
import { CauseFacts, CauseText } from "./cause.tsx";
import { ActionButton } from "./consent.tsx";
import { LogLines } from "./examination.tsx";
import { Course, Story } from "./incident-story.tsx";
import { Card, Message } from "./layout.tsx";
import { clusterHealthOf, Notice, Status, toneOf } from "./status.tsx";
import { Cautions, Remainder, WithoutCause } from "./verdict.tsx";

type Props = Omit<ViewProps, "item">;

/** An incident that is over keeps its card for so long. */
const recentMs = 3_600_000;

const activityIn = (incident: Incident | undefined): Word =>
  incident?.entries.findLast(({ kind }) => kind === "acting")?.reason.id === "run" ? "being changed" : "being repaired";

/** The present trouble. */
export function IncidentCard({ cluster, live, showsLogs = true }: Props & { showsLogs?: boolean }) {
  const trouble = troubleOf(cluster, live);
  if (trouble === undefined) return null;
  const { incident, cause, lacksCause, diagnosis, summary, next } = trouble;
  const isBusy = isRepairing(cluster);
  const standing = cluster.health === "healthy" ? trouble.state : clusterHealthOf(cluster);
  const title = incident === undefined && cluster.health === "healthy" ? "Diagnosis" : "Incident";
  const silent = cluster.withoutHosts || !showsLogs ? [] : cluster.members.filter(({ role }) => role === "silent");
  const present = [cause, trouble.firstCause, ...trouble.otherCauses].flatMap((one) => one?.what ?? []);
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
      {next !== undefined && next === cause?.next && advisesUp(cause) && <ApplyOffer live={live} />}
      {trouble.otherCauses.map((other) => (
        <details key={`${other.id} ${other.members.join()}`}>
          <summary>
            <span class="dim">{t("Also found")}:</span> <CauseText {...other} />
          </summary>
          <CauseFacts cause={other} />
        </details>
      ))}
      <Remainder diagnosis={diagnosis} />
      {incident && <Course cluster={cluster} incident={incident} firstCause={trouble.firstCause} present={present} />}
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

const advisesUp = (cause: object): boolean =>
  "commands" in cause && (cause as Finding).commands.some(([program, verb]) => program === "quorate" && verb === "up");

function ApplyOffer({ live }: Pick<Props, "live">) {
  if (live.user?.role !== "operator" || live.cluster?.unavailable?.apply !== undefined) return null;
  return <p class="dim">{t("The button “{0}” above runs quorate up.", t("Apply"))}</p>;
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
            <Message text={headlineOf(incident)} />
          </summary>
          <Story cluster={cluster} incident={incident} />
        </details>
      ))}
    </Card>
  );
}

function headlineOf({ cause, otherCauses = [], signs, entries }: Incident): string {
  const outage = signs?.find(({ id }) => id === "outage")?.text;
  const parts = [outage, cause?.what, ...otherCauses.map(({ what }) => what)].filter((part) => part !== undefined);
  return parts.join("; ") || (entries[0]?.reason.text ?? "");
}

function endOf({ left, losses = [] }: Incident): Word {
  if (left !== undefined) return "needs a person";
  return losses.length > 0 ? "resolved with a loss" : "resolved";
}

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
