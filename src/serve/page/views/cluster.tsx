/** The frame of one cluster: its health, the operator's actions and the tabs. */
import { useState } from "preact/hooks";
import type { Action, RunKind } from "../../web/protocol.ts";
import { ActionButton, AskConsent, Consent, WhyNotOffered } from "../parts/consent.tsx";
import { PauseSwitch } from "../parts/healing.tsx";
import { clusterHealthOf, problemNotice, Status } from "../parts/status.tsx";
import { linkTo } from "../route.ts";
import { incidentRuns } from "../trouble.ts";
import { t } from "../words.ts";
import { Advice } from "./advice.tsx";
import { Backups } from "./backups.tsx";
import { Certificates } from "./certificates.tsx";
import { Drift } from "./drift.tsx";
import { Drills } from "./drills.tsx";
import { Member } from "./member.tsx";
import { Overview } from "./overview.tsx";
import { Run } from "./run.tsx";
import { Runs } from "./runs.tsx";
import { Settings } from "./settings.tsx";
import type { ViewProps } from "./view.ts";

const tabs = { Overview, Plan: Drift, Runs, Backups, Drills, Certificates, Advice, Settings };
const tabNames = Object.keys(tabs) as (keyof typeof tabs)[];

const actions: readonly Action[] = ["apply", "backup", "defragment", "drill"];
const needHosts: readonly (keyof typeof tabs)[] = ["Plan", "Drills"];

export function Cluster({ tab, ...props }: ViewProps & { tab: string | undefined }) {
  const { cluster, live, item } = props;
  const [action, setAction] = useState<RunKind>();
  const isOffered = (one: keyof typeof tabs): boolean => cluster.withoutHosts === undefined || !needHosts.includes(one);
  const current = tabNames.filter(isOffered).find((name) => name.toLowerCase() === tab) ?? "Overview";
  const View = item === undefined ? tabs[current] : current === "Runs" ? Run : Member;
  const shownBelow = View === Overview ? incidentRuns(cluster) : [item];
  const running = cluster.runs.filter(({ outcome, run }) => outcome === "running" && !shownBelow.includes(run));
  return (
    <AskConsent.Provider value={setAction}>
      <div class="row">
        <h1>{cluster.id}</h1>
        <span role="status">
          <Status is={live.lost ? "unknown" : clusterHealthOf(cluster)} />
        </span>
        <div class="row end actions">
          {actions.map((one) => (
            <ActionButton live={live} action={one} />
          ))}
          <WhyNotOffered live={live} actions={actions} />
          <PauseSwitch cluster={cluster} live={live} />
        </div>
      </div>
      <nav class="tabs" aria-label={cluster.id}>
        {tabNames.filter(isOffered).map((name) => (
          <a href={linkTo(cluster.id, name.toLowerCase())} aria-current={name === current ? "page" : undefined}>
            {t(name)}
          </a>
        ))}
      </nav>
      {cluster.withoutHosts && (
        <p class="dim">{t("Only endpoints are known. Hosts, plans and drills need a cluster file.")}</p>
      )}
      {cluster.fileProblems.map((problem) =>
        problemNotice({ ...problem, message: `${cluster.file}: ${problem.message}` }),
      )}
      {cluster.fileProblems.length > 0 && cluster.members.length > 0 && (
        <p class="dim">{t("The cluster is observed with the last valid file. Nothing is run.")}</p>
      )}
      {running.map(({ run, command }) => (
        <p class="notice dim">
          <Status is="running" /> <a href={linkTo(cluster.id, "runs", run)}>{command}</a>
        </p>
      ))}
      <View {...props} />
      {action && <Consent cluster={cluster} action={action} closed={() => setAction(undefined)} />}
    </AskConsent.Provider>
  );
}
