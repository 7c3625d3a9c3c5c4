/** The text of a chart's values, and the steps of its scale. */
import { size } from "../../../render/size.ts";
import type { ChartUnit } from "../../web/protocol.ts";

interface Unit {
  text(value: number): string;
  /** The distances that marks may have. */
  readonly steps: number[];
}

const short = (value: number): string => String(Number(value.toPrecision(3)));

const decimalSteps = (lowestPower: number): number[] =>
  Array.from({ length: 14 }, (_, index) => [1, 2, 5].map((step) => Number(`${step}e${lowestPower + index}`))).flat();

export const units: Readonly<Record<ChartUnit, Unit>> = {
  ms: { text: (ms) => (ms < 1000 ? `${short(ms)} ms` : `${short(ms / 1000)} s`), steps: decimalSteps(-2) },
  bytes: { text: size, steps: Array.from({ length: 50 }, (_, power) => 2 ** power) },
  count: { text: (count) => String(Math.round(count)), steps: decimalSteps(0) },
  perSecond: { text: (rate) => `${short(rate)}/s`, steps: decimalSteps(-2) },
};
