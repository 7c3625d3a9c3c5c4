import { useEffect, useRef } from "preact/hooks";
import type { ChartData } from "../../web/protocol.ts";
import { drawChart, type DrawnChart } from "../charts/draw.ts";
import { language, t, type Word } from "../words.ts";

export function Chart({ title, note, data }: { title: Word; note: Word; data: ChartData }) {
  const isEmpty = data.series.every(({ values }) => values.every((value) => value === null));
  // Only values can change in a drawing.
  const key = [language(), ...data.series.map(({ name }) => name)].join("\n");
  return (
    <figure>
      <figcaption>
        <b>{t(title)}</b> <span class="dim">{t(note)}</span>
      </figcaption>
      {isEmpty ? (
        <p class="dim empty">{t("No values in this period.")}</p>
      ) : (
        <Drawing key={key} label={t(title)} data={data} />
      )}
    </figure>
  );
}

function Drawing({ label, data }: { label: string; data: ChartData }) {
  const holder = useRef<HTMLDivElement>(null);
  const drawn = useRef<DrawnChart | undefined>(undefined);
  useEffect(() => {
    if (drawn.current === undefined) drawn.current = drawChart(holder.current!, label, data);
    else drawn.current.update(data);
  });
  useEffect(() => () => drawn.current?.remove(), []);
  return <div class="chart" ref={holder} />;
}
