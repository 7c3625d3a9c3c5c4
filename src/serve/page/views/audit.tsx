import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { ActionKind, AuditAction, AuditActions } from "../../web/protocol.ts";
import { call, type Answer } from "../api.ts";
import { date } from "../format.ts";
import { Card, Table } from "../parts/layout.tsx";
import { failureNotice, Notice, Status } from "../parts/status.tsx";
import { linkTo } from "../route.ts";
import { t, type Word } from "../words.ts";

const actionWords: Readonly<Record<ActionKind, Word>> = {
  apply: "Apply",
  backup: "Back up",
  defragment: "Defragment",
  drill: "Drill",
  rehearse: "Rehearse a restore",
  fix: "Fix",
  "sign-in": "Sign in",
  "sign-out": "Sign out",
  examine: "Read logs and sizes",
  pause: "Pause healing",
  resume: "Resume healing",
  read: "Read",
  other: "Call",
};

export function Audit(): JSX.Element {
  const [before, setBefore] = useState<number>();
  const [{ value, refusal }, setAnswer] = useState<Answer<AuditActions>>({});
  const path = before === undefined ? "audit/actions" : `audit/actions?before=${before}`;
  useEffect(() => void call<AuditActions>(path).then(setAnswer), [path]);
  const broken = value?.breaks[0];
  return (
    <>
      <h1>{t("Audit trail")}</h1>
      {failureNotice(refusal)}
      {broken && <Notice is="critical" message={t("The trail was altered or cut at line {0}.", broken)} />}
      {value && (
        <Card title="Actions">
          <Table
            rows={value.actions}
            columns={{
              Time: ({ at }) => date(Date.parse(at)),
              User: ({ user }) => user ?? t("not signed in"),
              Action: actionCell,
              Result: resultCell,
              Address: ({ from }) => from,
            }}
          />
          <div class="row">
            {before !== undefined && (
              <button type="button" onClick={() => setBefore(undefined)}>
                {t("Newest")}
              </button>
            )}
            {value.hasEarlier && (
              <button type="button" onClick={() => setBefore(value.actions.at(-1)?.line)}>
                {t("Older")}
              </button>
            )}
          </div>
        </Card>
      )}
    </>
  );
}

function actionCell({ kind, cluster, call: route }: AuditAction): JSX.Element {
  const subject = kind === "read" || kind === "other" ? <code>{route}</code> : cluster;
  return (
    <>
      {t(actionWords[kind])}
      {subject && <>: {subject}</>}
    </>
  );
}

const resultCell = ({ outcome, refusal, cluster, run }: AuditAction): JSX.Element => (
  <>
    <Status is={outcome} /> {refusal && <code>{refusal}</code>}
    {cluster && run && <a href={linkTo(cluster, "runs", run)}>{t("Show the run")}</a>}
  </>
);
