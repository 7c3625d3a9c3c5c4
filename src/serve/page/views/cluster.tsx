/** The frame of one cluster: its health, the operator's actions and the tabs. */
import { useState } from "preact/hooks";
import type { Action, RunKind } from "../../web/protocol.js";
import { ActionButton, AskConsent, Consent, WhyNotOffered } from "../parts/consent.js";
import { PauseSwitch } from "../parts/healing.js";
import { clusterHealthOf, problemNotice, Status } from "../parts/status.js";
import { linkTo } from "../route.js";
import { incidentRuns } from "../trouble.js";
import { t } from "../words.js";
import { Advice } from "./advice.js";
import { Backups } from "./backups.js";
import { Certificates } from "./certificates.js";
import { Drift } from "./drift.js";
import { Drills } from "./drills.js";
import { Member } from "./member.js";
import { Overview } from "./overview.js";
import { Run } from "./run.js";
import { Runs } from "./runs.js";
import { Settings } from "./settings.js";
import type { ViewProps } from "./view.js";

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
