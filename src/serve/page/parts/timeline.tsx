/** Every backup location on one time axis. Shapes differ, so that no meaning rests on a colour alone. */
import { useState } from "preact/hooks";
import type { BackupsState } from "../../web/protocol.ts";
import { ticksBetween } from "../charts/ticks.ts";
import { date, dayMs, duration, now, zone } from "../format.ts";
import { language, t, type Word } from "../words.ts";
import { Card, when } from "./layout.tsx";

type Lane = NonNullable<BackupsState["timelines"]>[number];
type Mark = Lane["marks"][number];
type Kind = Mark["state"] | "pin" | "break" | "accepted" | "span";

interface Axis {
  readonly from: number;
  readonly to: number;
}

const words: Readonly<Record<Kind, Word>> = {
  tested: "restore-tested",
  untested: "not restore-tested",
  stale: "stale copy",
  damaged: "damaged copy",
  pin: "pinned",
  break: "break in the history",
  accepted: "restore, recovery or accepted break",
  span: "point-in-time restore",
};

const ranges = [dayMs, 7 * dayMs, 30 * dayMs];
const shortestMs = 300_000;

const shareOf = (at: number, { from, to }: Axis): number => (100 * Math.max(0, at - from)) / (to - from);

const kindsOf = ({ state, pin, isAfterBreak, isAccepted }: Mark): Kind[] => [
  ...(isAfterBreak ? ([isAccepted ? "accepted" : "break"] as const) : []),
  ...(pin ? (["pin"] as const) : []),
  state,
];

export function Timeline({ lanes }: { lanes: readonly Lane[] }) {
  const [rangeMs, setRange] = useState(Infinity);
  const times = lanes.flatMap(({ marks }) => marks.map(({ at }) => at));
  if (times.length === 0) return null;
  const to = Math.max(now(), ...times, ...lanes.flatMap(({ spans = [] }) => spans.map((span) => span.to)));
  const wholeMs = Math.max(shortestMs, to - Math.min(...times));
  const axis = { from: to - Math.min(rangeMs, wholeMs), to };
  const shorter = ranges.filter((ms) => ms < wholeMs);
  const used = new Set(
    lanes.flatMap(({ marks, spans }) => [...marks.flatMap(kindsOf), ...(spans?.length ? ["span"] : [])]),
  );
  return (
    <Card title="What each location can restore">
      {shorter.length > 0 && (
        <div class="reach-ranges" role="group" aria-label={t("Time range")}>
          {[...shorter, Infinity].map((ms) => (
            <button type="button" aria-pressed={ms === rangeMs} onClick={() => setRange(ms)}>
              {ms === Infinity ? t("All") : duration(ms)}
            </button>
          ))}
        </div>
      )}
      {lanes.map((lane) => (
        <Location lane={lane} axis={axis} />
      ))}
      <Ticks {...axis} />
      <ul class="reach-notes dim">
        {Object.entries(words).map(
          ([kind, word]) =>
            used.has(kind) && (
              <li>
                <i class={`reach-${kind}`} /> {t(word)}
              </li>
            ),
        )}
        <li class="end">{t("Time zone: {0}", zone())}</li>
      </ul>
    </Card>
  );
}

function Location({ lane: { location, backups, marks, spans }, axis }: { lane: Lane; axis: Axis }) {
  const summary = backups === undefined ? t("This location cannot be read.") : t("Backups: {0}", backups);
  const shown = marks.filter(({ at }) => at >= axis.from).toReversed();
  const left = (at: number): string => `${shareOf(at, axis)}%`;
  return (
    <div class="reach">
      <p>
        <code>{location}</code> <span class={backups === undefined ? "bad" : "dim"}>{summary}</span>{" "}
        {backups !== undefined && spans === undefined && (
          <span class="warn">{t("Its archive could not be read.")}</span>
        )}
      </p>
      <ul class="reach-notes">
        {marks.map(
          ({ name, at, pin }) =>
            pin && (
              <li>
                <i class="reach-pin" /> {pin.label ?? name} <span class="dim">{when(at)}</span>
              </li>
            ),
        )}
      </ul>
      <div class="reach-track" role="img" aria-label={summary}>
        {ticksBetween(axis.from, axis.to).ticks.map((at) => (
          <span class="reach-line" style={{ left: left(at) }} />
        ))}
        {spans
          ?.filter(({ to }) => to >= axis.from)
          .map(({ from, to }) => (
            <i
              class="reach-span"
              title={`${date(from)} – ${date(to)}`}
              style={{ left: left(from), width: `${shareOf(to, axis) - shareOf(from, axis)}%` }}
            />
          ))}
        {shown.flatMap((mark) =>
          kindsOf(mark).map((kind) => (
            <i
              class={`reach-${kind}`}
              title={`${mark.name}, ${date(mark.at)}: ${t(words[kind])}`}
              style={{ left: left(mark.at) }}
            />
          )),
        )}
      </div>
    </div>
  );
}

function Ticks(axis: Axis) {
  const { stepMs, ticks } = ticksBetween(axis.from, axis.to);
  const below: Intl.DateTimeFormatOptions =
    stepMs < dayMs ? { timeStyle: "short", hourCycle: "h23" } : { year: "numeric" };
  return (
    <div class="reach-ticks dim">
      {ticks.map((at) => (
        <span style={{ left: `${shareOf(at, axis)}%` }}>
          {new Date(at).toLocaleString(language(), { month: "short", day: "numeric" })}
          <br />
          {new Date(at).toLocaleString(language(), below)}
        </span>
      ))}
    </div>
  );
}
