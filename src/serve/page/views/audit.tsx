import { useEffect, useState } from "preact/hooks";
import type { AuditView } from "../../web/protocol.js";
import { call, type Answer } from "../api.js";
import { date } from "../format.js";
import { Card, Table } from "../parts/layout.js";
import { failureNotice, Notice } from "../parts/status.js";
import { t } from "../words.js";

export function Audit() {
  const [{ value, refusal }, setAnswer] = useState<Answer<AuditView>>({});
  useEffect(() => void call<AuditView>("audit").then(setAnswer), []);
  const broken = value?.breaks[0];
  return (
    <>
      <h1>{t("Audit trail")}</h1>
      {failureNotice(refusal)}
      {broken && <Notice is="critical" message={t("The trail was altered or cut at line {0}.", broken)} />}
      {value && (
        <Card title="Newest">
          <Table
            rows={value.entries}
            columns={{
              Time: ({ at }) => date(Date.parse(at)),
              User: ({ user }) => user,
              Address: ({ from }) => from,
              Call: (entry) => <code>{entry.call}</code>,
              Result: ({ result }) => result,
            }}
          />
        </Card>
      )}
    </>
  );
}
