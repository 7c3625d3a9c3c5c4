import type { ClusterState, Source } from "../../web/protocol.ts";
import { duration } from "../format.ts";
import { sourceName, sourceNames } from "../parts/freshness.tsx";
import { Card, Facts, Message, Table, when } from "../parts/layout.tsx";
import { Status } from "../parts/status.tsx";
import { linkTo } from "../route.ts";
import { t } from "../words.ts";
import type { ViewProps } from "./view.ts";

export const Settings = ({ cluster, cluster: { schedules, settings, observed, duty, file, clusterId } }: ViewProps) => (
  <>
    <Card title="Schedules">
      <Facts
        of={{
          "This server": t(duty.role),
          ...(duty.holder && {
            "Active server": `${duty.holder.operator}@${duty.holder.machine} (${duty.holder.pid})`,
          }),
        }}
      />
      <Table
        rows={schedules}
        columns={{
          Name: ({ job }) => t(job),
          Interval: ({ at, everyMs }) => (at === undefined ? duration(everyMs) : <code>{at}</code>),
          "Maintenance window": ({ window }) => window ?? "–",
          Due: ({ running, nextAt }) => (running ? <Status is="running" /> : when(nextAt)),
          Result: ({ last }) =>
            last ? (
              <>
                <Status is={last.ok ? "done" : "failed"} /> {when(last.at)}: <Message text={last.message} />
              </>
            ) : (
              "–"
            ),
        }}
      />
    </Card>
    <Card title={cluster.withoutHosts ? "Connection" : "Cluster file"}>
      <Facts of={{ Name: <code>{file}</code>, ID: clusterId }} />
      {(cluster.drift?.steps ?? 0) > 0 && (
        <p class="notice warn">
          {t("These are the values of the file. Not all of it is applied:")}{" "}
          <a href={linkTo(cluster.id, "plan")}>{t("Plan")}</a>
        </p>
      )}
      {isOlderFile(cluster) && (
        <p class="notice warn">
          {t("These are the values of the file, which is older than the applied one:")}{" "}
          <a href={linkTo(cluster.id, "plan")}>{t("Plan")}</a>
        </p>
      )}
      <Table
        rows={settings}
        columns={{
          Name: ({ name }) => name,
          Value: (row) => (
            <>
              <code>{row.value}</code> {isPending(row, cluster) && <Status is="not applied" />}
            </>
          ),
        }}
      />
    </Card>
    <Card title="Observations">
      <Table
        rows={Object.keys(sourceNames) as Source[]}
        columns={{
          Name: (source) => t(sourceName(cluster, source)),
          Interval: (source) => duration(observed[source].everyMs),
          Time: (source) => when(observed[source].at) ?? t("not observed yet"),
          Error: (source) => <Message text={observed[source].error ?? "–"} />,
        }}
      />
    </Card>
  </>
);

const isOlderFile = ({ drift }: ClusterState): boolean =>
  drift?.plan.problems.some(({ code }) => code === "E_LATER_CHANGE") === true;

function isPending({ name, value }: ClusterState["settings"][number], cluster: ClusterState): boolean {
  const { drift, members } = cluster;
  if (isOlderFile(cluster)) return false;
  if (name === "etcd.version") return members.some(({ version = value }) => version !== value);
  return drift?.plan.settings?.changed.some((changed) => name === `etcd.settings.${changed.name}`) === true;
}
