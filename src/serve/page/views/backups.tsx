import { bytes, duration, ifKnown } from "../format.ts";
import { HowToRestore, whyKept } from "../parts/backup-row.tsx";
import { Freshness } from "../parts/freshness.tsx";
import { Card, Facts, Table, when } from "../parts/layout.tsx";
import { Rehearsals } from "../parts/rehearsals.tsx";
import { Notice, Status } from "../parts/status.tsx";
import { Timeline } from "../parts/timeline.tsx";
import { t } from "../words.ts";
import type { ViewProps } from "./view.ts";

export const Backups = ({ cluster, live, cluster: { backups, archive, observed } }: ViewProps) => (
  <>
    <Rehearsals cluster={cluster} live={live} />
    <Timeline lanes={backups?.timelines ?? []} />
    <Card title="Backups">
      <Freshness cluster={cluster} source="backups" />
      {backups?.overdue && (
        <Notice
          is="overdue"
          message={t("The last backup is too old.")}
          next={`\`quorate backup${cluster.flagsOf?.backup ?? ""}\``}
        />
      )}
      {backups?.vaults.map(
        ({ name, error, isDamage }) =>
          error && <Notice is={isDamage ? "damaged" : "unreachable"} message={`${name}: ${error}`} />,
      )}
      {cluster.schedules.map(({ job, nextAt }) => job === "backup" && <Facts of={{ "Next backup": when(nextAt) }} />)}
      <Table
        rows={backups?.list ?? (observed.backups.stale || observed.backups.error ? undefined : [])}
        columns={{
          Name: ({ name, pin, proof }) => (
            <>
              {name}{" "}
              {pin && (
                <b>
                  <i class="reach-pin" /> {pin.label ?? t("pinned")}
                </b>
              )}
              {proof !== "failed" && <HowToRestore key={name} cluster={cluster} name={name} />}
            </>
          ),
          Time: ({ at }) => when(at),
          Size: (backup) => bytes(backup.bytes),
          Revision: ({ revision }) => revision,
          "Test restore": ({ proof, provenAt }) => (
            <>
              <Status is={proof} /> {when(provenAt)}
            </>
          ),
          RTO: ({ rtoMs }) => ifKnown(rtoMs, duration),
          "Why it is kept": whyKept,
          "Backup locations": ({ vaults }) => <code>{vaults.join(", ")}</code>,
        }}
      />
    </Card>
    {archive && (
      <Card title="Archive">
        {archive.error && <Notice is="failed" message={archive.error} />}
        <Facts
          of={{
            State: t(archive.running ? "running" : "not written by this process"),
            Revision: archive.revision,
            "Revisions behind": archive.lagRevisions,
            Lag: ifKnown(archive.lagMs, duration),
          }}
        />
      </Card>
    )}
  </>
);
