/**
 * A small line chart from zero to its highest value. Lines differ by their dashes, and unknown values leave gaps. It is
 * an SVG path: a few small charts without zoom need no library, and uPlot would double the size of the page.
 */
import { clock, relative } from "../format.js";
import { t, type Word } from "../words.js";

type Values = readonly (number | null)[];

interface ChartProps {
  readonly title: Word;
  readonly at: readonly number[];
  readonly series: readonly (readonly [name: string, values: Values])[];
  readonly format: (value: number) => string;
}

const dashes = ["none", "6 4", "1 4", "10 4 1 4", "3 7", "12 6", "1 4 1 9"];

const Line = ({ d, index }: { d: string; index: number }) => (
  <path d={d} class={`series-${index % 3}`} stroke-dasharray={dashes[index % dashes.length]} />
);

export function Chart({ title, at, series, format }: ChartProps) {
  const [first = 0, last = 0] = [at[0], at.at(-1)];
  const known = series.flatMap(([, values]) => values.filter((value) => value !== null));
  const top = Math.max(0, ...known);
  const text = (value: number | null | undefined): string => (typeof value === "number" ? format(value) : t("unknown"));
  const highest = t("max {0}", text(known.length === 0 ? null : top));
  const segment = (value: number | null, index: number, values: Values): string => {
    if (value === null) return "";
    const point = [(at[index]! - first) / (last - first || 1), 1 - value / (top || 1)].map((n) => (n * 100).toFixed(1));
    return typeof values[index - 1] === "number" ? `L${point}` : `M${point}h0`;
  };
  return (
    <figure>
      <figcaption class="row">
        <b>{t(title)}</b>
        <span class="dim end">{highest}</span>
      </figcaption>
      <svg
        class="chart"
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        role="img"
        aria-label={`${t(title)}, ${highest}`}
      >
        {series.map(([, values], index) => (
          <Line d={values.map(segment).join("")} index={index} />
        ))}
      </svg>
      <p class="row dim">
        {relative(first)}
        <span class="end">{clock(last)}</span>
      </p>
      {series.map(([name, values], index) => (
        <p class="row">
          <svg width={26} height={6} aria-hidden="true">
            <Line d="M1 3h24" index={index} />
          </svg>
          {name}
          <span class="end">{text(values.at(-1))}</span>
        </p>
      ))}
    </figure>
  );
}
