import { bytes, date, duration, ifKnown } from "../format.ts";
import { Log } from "../parts/examination.tsx";
import { Freshness } from "../parts/freshness.tsx";
import { Charts } from "../parts/history.tsx";
import { IncidentCard } from "../parts/incident.tsx";
import { Card, Facts } from "../parts/layout.tsx";
import { freeDiskOf, healthOf, Notice, readinessOf, roleOf, Status } from "../parts/status.tsx";
import { t } from "../words.ts";
import { adviceNotice } from "./advice.tsx";
import type { ViewProps } from "./view.ts";

export function Member({ cluster, live, item }: ViewProps) {
  const member = cluster.members.find(({ name }) => name === item);
  if (member === undefined) return <h2>{t("Not found")}</h2>;
  const { host, learnerSince } = member;
  return (
    <>
      <h2>
        {member.name} <Status is={healthOf(member)} />
      </h2>
      {member.healthy === false && !live.lost && <IncidentCard cluster={cluster} live={live} showsLogs={false} />}
      {member.why && <Notice is={healthOf(member)} message={member.why} />}
      {host?.error && <Notice is="unreachable" message={host.error} />}
      {!member.desired && <Notice is="warning" message={t("The cluster file does not name this member.")} />}
      <div class="grid">
        <Card title="Member">
          <Facts
            of={{
              Role: `${t(roleOf(member))} ${learnerSince ? t("since {0}", date(learnerSince)) : ""}`,
              Address: member.url,
              ID: member.memberId,
              Version: member.version,
              Lag: member.lag,
              Revision: member.revision,
              "Raft term": member.raftTerm,
              "DB size": bytes(member.dbBytes),
              "In use": bytes(member.dbInUseBytes),
              Quota: bytes(member.quotaBytes),
            }}
          />
        </Card>
        {cluster.withoutHosts === undefined && (
          <Card title="Host">
            <Facts
              of={{
                State: host && <Status is={host.reachable ? "reachable" : "unreachable"} />,
                Process: host?.unit && t(host.unit),
                ...(member.apiServer && { "API server": <Status is={readinessOf(member)} /> }),
                Restarts: host?.restarts,
                Architecture: host?.arch,
                Memory: bytes(host?.memoryBytes),
                "Free disk space": freeDiskOf(member),
                "Clock skew": ifKnown(host?.clockSkewMs, duration),
              }}
            />
            <Freshness cluster={cluster} source="hosts" />
          </Card>
        )}
      </div>
      <Log cluster={cluster} live={live} member={member.name} />
      <Charts cluster={cluster} history={live.history} only={member.name} />
      {cluster.advice?.filter((advice) => advice.member === member.name).map(adviceNotice)}
    </>
  );
}
