import { clock, date, duration, ifKnown } from "../format.ts";
import { Card, Facts, Message } from "../parts/layout.tsx";
import { Plan } from "../parts/plan.tsx";
import { failureNotice, Status } from "../parts/status.tsx";
import { linkTo } from "../route.ts";
import { t } from "../words.ts";
import type { ViewProps } from "./view.ts";

export function Run({ cluster, live: { run } }: ViewProps) {
  if (!run) return <h2>{t("Not found")}</h2>;
  const drill = cluster.drills.find((one) => one.run === run.run);
  return (
    <>
      <Card title="Run">
        <Facts
          of={{
            Result: (
              <span role="status" aria-label={t("Result")}>
                <Status is={run.outcome} />
              </span>
            ),
            ...(drill && {
              Drill: (
                <>
                  <Status is={drill.verdict} /> <a href={linkTo(cluster.id, "drills")}>{t("Show the report")}</a>
                </>
              ),
            }),
            ...(run.loses !== undefined && { "Gives up": <Message text={run.loses} /> }),
            Command: <code>{run.command}</code>,
            User: run.operator,
            Time: date(run.at),
            Duration: ifKnown(run.milliseconds, duration) ?? "–",
            ID: run.run,
          }}
        />
        {run.plan && <progress aria-label={t("Stages done")} value={run.stagesDone} max={run.plan.stages.length} />}
        {run.current.map(({ member, title }) => (
          <p lang="en">
            <b>{member}</b> <Message text={title} />…
          </p>
        ))}
        {failureNotice(run.failure)}
      </Card>
      <Card title="Journal">
        <pre role="log" lang="en">
          {run.lines.map(({ at, text }) => (
            <span>
              <span class="dim">{clock(at)}</span> <Message text={`${text}\n`} />
            </span>
          ))}
        </pre>
      </Card>
      {run.plan && (
        <Card title="Plan">
          <Plan plan={run.plan} />
        </Card>
      )}
    </>
  );
}
