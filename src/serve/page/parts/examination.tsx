/** What is read only while something is wrong, or on request: logs, and sizes by prefix. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { share } from "../../../render/size.ts";
import type { Diagnosis, Refusal } from "../../web/protocol.ts";
import { call } from "../api.ts";
import { bytes, relative } from "../format.ts";
import { pathOf } from "../route.ts";
import type { ViewProps } from "../views/view.ts";
import { language, t } from "../words.ts";
import { Bar, Card, Message, Table } from "./layout.tsx";
import { failureNotice } from "./status.tsx";

type Props = Omit<ViewProps, "item">;

const mostPrefixes = 12;
const count = (value: number): string => value.toLocaleString(language());

export const Log = (props: Props & { member: string }) => (
  <Card title="Log of {0}" of={props.member}>
    {props.cluster.withoutHosts ? <p class="dim">{t("Logs need a cluster file.")}</p> : <LogLines {...props} />}
  </Card>
);

export function LogLines({ member, ...props }: Props & { member: string }) {
  const lines = new Map(Object.entries(props.live.examination?.logs ?? {})).get(member);
  return (
    <Examined {...props} isSource={({ kind, of = member }) => ["log", "host"].includes(kind) && of === member}>
      {lines && (
        <pre class="log" lang="en" role="region" aria-label={t("Log of {0}", member)} tabIndex={0}>
          {lines.join("\n") || t("none")}
        </pre>
      )}
    </Examined>
  );
}

export function Sizes(props: Props) {
  const usage = props.live.examination?.usage;
  return (
    <Card title="Sizes by prefix">
      <Examined {...props} isSource={({ kind }) => kind === "usage"}>
        {usage && (
          <>
            <p>
              {t(
                "Keys: {0}, with {1} in all, without their history",
                count(usage.total.keys),
                bytes(usage.total.bytes) ?? "",
              )}
            </p>
            {!usage.isWhole && <p class="warn">{t("Not all keys were read, so these are lower bounds.")}</p>}
            {usage.prefixes.length > 0 && (
              <Table
                rows={usage.prefixes.slice(0, mostPrefixes)}
                columns={{
                  Prefix: ({ name }) => <code>{name}</code>,
                  Keys: ({ keys }) => count(keys),
                  Writes: ({ writes }) => count(writes),
                  Size: (prefix) => bytes(prefix.bytes),
                  Share: (prefix) => <Share part={prefix.bytes} whole={usage.total.bytes} />,
                }}
              />
            )}
          </>
        )}
      </Examined>
    </Card>
  );
}

const Share = ({ part, whole }: { part: number; whole: number }) => (
  <span class="share">
    <Bar part={part} whole={whole} />
    {share(part, whole)}
  </span>
);

interface ExaminedProps extends Props {
  isSource(source: Diagnosis["notSeen"][number]): boolean;
  readonly children: ComponentChildren;
}

/** Adds why the content is missing, its age, and the button that reads it again. */
function Examined({ cluster, live, isSource, children }: ExaminedProps) {
  const [refusal, setRefusal] = useState<Refusal>();
  if (live.user?.role !== "operator") return <p class="dim">{t("Only operators see logs and names of keys.")}</p>;
  const { at, isRunning, error, notSeen = [] } = live.examination ?? {};
  const reasons = new Set([error, ...(children ? [] : notSeen.filter(isSource).map(({ why }) => why))]);
  const examine = (): Promise<void> =>
    call(pathOf("clusters", cluster.id, "examine"), {}).then((answer) => setRefusal(answer.refusal));
  return (
    <>
      {children}
      {[...reasons].map((why) => why && <Message text={why} />)}
      {failureNotice(refusal)}
      <p class="row dim">
        {at === undefined ? t("not observed yet") : t("observed {0}", relative(at))}
        <button class="end" type="button" disabled={live.lost || isRunning} onClick={() => void examine()}>
          {t(isRunning ? "Reading…" : "Read now")}
        </button>
      </p>
    </>
  );
}
