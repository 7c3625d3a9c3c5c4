/** The policy of self-healing, its spares, and the switch that pauses it for maintenance. */
import { useState } from "preact/hooks";
import type { HealingPause, HealingState, PauseRequest, Refusal, SpareState } from "../../web/protocol.ts";
import { call } from "../api.ts";
import { date, duration } from "../format.ts";
import { pathOf } from "../route.ts";
import type { ViewProps } from "../views/view.ts";
import { t, type Word } from "../words.ts";
import { Card, Facts, Message, Table, when } from "./layout.tsx";
import { failureNotice, Status } from "./status.tsx";

type Props = Omit<ViewProps, "item">;

const hourMs = 3_600_000;
const pauseHours = [1, 4, 24];

const healingWord = ({ mode, paused }: HealingState): Word => {
  if (paused !== undefined) return "paused";
  return mode === "observe" ? "observe only" : "on";
};

export function Healing({ cluster }: Pick<Props, "cluster">) {
  const { healing } = cluster;
  if (healing === undefined || healing.mode === "off") return null;
  return (
    <Card title="Self-healing">
      <Facts
        of={{
          State: <Status is={healingWord(healing)} />,
          "Grace period": duration(healing.graceMs),
          "Repairs in 24 hours": t("{0} of at most {1}", healing.actionsToday, healing.mostPerDay),
        }}
      />
      {healing.paused && <p>{pauseText(healing.paused)}</p>}
    </Card>
  );
}

export function Spares({ healing }: { healing: HealingState | undefined }) {
  if (healing === undefined || healing.spares.length === 0) return null;
  return (
    <Card title="Spare hosts">
      <Table
        rows={healing.spares}
        columns={{
          Name: ({ name }) => name,
          Zone: ({ zone }) => zone ?? "–",
          State: spareState,
          Checked: ({ checkedAt }) => when(checkedAt) ?? t("not observed yet"),
        }}
      />
    </Card>
  );
}

function spareState({ replaces, usable, why }: SpareState) {
  if (replaces !== undefined) return t("replaces {0}", replaces);
  if (usable === undefined) return undefined;
  return (
    <>
      <Status is={usable ? "usable" : "unusable"} /> {why !== undefined && <Message text={why} />}
    </>
  );
}

const pauseText = ({ by, until }: HealingPause): string =>
  until === undefined
    ? t("{0} has paused self-healing until it is resumed.", by)
    : t("{0} has paused self-healing until {1}.", by, date(until));

/** Only an operator has it. */
export function PauseSwitch({ cluster, live }: Props) {
  const [length, setLength] = useState("1h");
  const [refusal, setRefusal] = useState<Refusal>();
  if (live.user?.role !== "operator" || (cluster.healing?.mode ?? "off") === "off") return null;
  const isPaused = cluster.healing?.paused !== undefined;
  const send = async (): Promise<void> => {
    const body: PauseRequest = isPaused || length === "" ? {} : { duration: length };
    const answer = await call(pathOf("clusters", cluster.id, "healing", isPaused ? "resume" : "pause"), body);
    setRefusal(answer.refusal);
  };
  return (
    <>
      <div class="row">
        <button type="button" disabled={live.lost} onClick={() => void send()}>
          {t(isPaused ? "Resume healing" : "Pause healing")}
        </button>
        {!isPaused && (
          <select
            aria-label={t("Length of the pause")}
            value={length}
            onChange={(event) => setLength(event.currentTarget.value)}
          >
            {pauseHours.map((hours) => (
              <option value={`${hours}h`}>{duration(hours * hourMs)}</option>
            ))}
            <option value="">{t("until resumed")}</option>
          </select>
        )}
      </div>
      {failureNotice(refusal)}
    </>
  );
}
