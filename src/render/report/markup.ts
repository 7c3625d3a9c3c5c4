/** The parts of a report. Every text goes through `html`, which escapes it. */
import { html } from "hono/html";
import type { ChartData } from "../chart-data.ts";

export type Markup = ReturnType<typeof html>;

/** undefined is left out of a list of facts, and is "unknown" in a table. */
export type Content = Markup | string | undefined;

export const card = (title: string, ...content: readonly Content[]): Markup =>
  html`<section class="card">
    <h2>${title}</h2>
    ${content}
  </section>`;

export const remark = (text: string): Markup => html`<p class="dim">${text}</p>`;

export const lines = (texts: readonly string[]): Markup => html`${texts.map((text) => html`<p>${text}</p>`)}`;

/** A sentence, with `commands` set as code. */
export const message = (text: string): Markup =>
  html`${text.split("`").map((part, index) => (index % 2 === 1 ? html`<code>${part}</code>` : part))}`;

export function facts(byLabel: Readonly<Record<string, Content>>): Markup {
  const known = Object.entries(byLabel).filter(([, value]) => value !== undefined);
  return html`<dl class="finding">
    ${known.map(
      ([label, value]) =>
        html`<dt>${label}</dt>
          <dd>${value}</dd>`,
    )}
  </dl>`;
}

export function table<T>(rows: readonly T[], columns: Readonly<Record<string, (row: T) => Content>>): Markup {
  const headings = Object.keys(columns).map((label) => html`<th scope="col">${label}</th>`);
  const cellsOf = (row: T): Markup[] =>
    Object.entries(columns).map(
      ([label, cell]) => html`<td data-label="${label}"><span>${cell(row) ?? unknown}</span></td>`,
    );
  const body = rows.map(
    (row) =>
      html`<tr>
        ${cellsOf(row)}
      </tr>`,
  );
  return html`<table>
    <thead>
      <tr>
        ${headings}
      </tr>
    </thead>
    <tbody>
      ${body}
    </tbody>
  </table>`;
}

const unknown = html`<span class="dim">unknown</span>`;

/** src/serve/page/report.ts draws it. */
export const chart = (title: string, note: string, data: ChartData): Markup =>
  html`<figure>
    <figcaption><b>${title}</b> <span class="dim">${note}</span></figcaption>
    <div class="chart" data-label="${title}" data-chart="${JSON.stringify(data)}"></div>
  </figure>`;

export const charts = (figures: readonly Markup[]): Markup => html`<div class="grid charts">${figures}</div>`;

/** A report is read in other zones than it was made in, so all its times are UTC. */
export function timeText(at: number): string | undefined {
  const date = new Date(at);
  return Number.isNaN(date.getTime())
    ? undefined
    : date
        .toISOString()
        .replace("T", " ")
        .replace(/\.\d+Z$/, "");
}
