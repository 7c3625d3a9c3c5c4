/** The script in the report of `doctor --html`. It only draws the charts; all text is in the file already. */
import type { ChartData } from "../web/protocol.ts";
import { drawChart } from "./charts/draw.ts";

for (const holder of document.querySelectorAll<HTMLElement>("[data-chart]"))
  drawChart(holder, holder.dataset["label"] ?? "", JSON.parse(holder.dataset["chart"] ?? "") as ChartData);
