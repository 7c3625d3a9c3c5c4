/** A report as one HTML file that loads nothing. Pure. */
import { createHash } from "node:crypto";
import { html, raw } from "hono/html";
import { printable } from "../printable.ts";
import type { Content } from "./markup.ts";

/** Files of the page. They are trusted, and put into the report as they are. */
export interface ReportAssets {
  readonly script: string;
  readonly style: string;
  /** Of the chart library in the script. */
  readonly license: string;
}

const sourceOf = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

/** Nothing is loaded or sent, and only this script and this style apply. */
const policyOf = ({ script, style }: ReportAssets): string =>
  [
    "default-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
    `script-src ${sourceOf(script)}`,
    `style-src ${sourceOf(style)}`,
    "require-trusted-types-for 'script'",
    "trusted-types 'none'",
  ].join("; ");

export function documentOf(title: string, content: readonly Content[], assets: ReportAssets): string {
  const parts = [
    html`<h1>${title}</h1>`,
    ...content,
    html`<noscript><p>The charts need JavaScript.</p></noscript>`,
    html`<details class="dim">
      <summary>The charts are drawn by uPlot</summary>
      <pre>${assets.license}</pre>
    </details>`,
  ];
  // Characters that turn the direction of text could make a command look like another.
  return String(
    html`<!doctype html>
      <html lang="en">
        <head>
          <meta charset="utf-8" />
          <meta http-equiv="Content-Security-Policy" content="${policyOf(assets)}" />
          <meta name="viewport" content="width=device-width, initial-scale=1" />
          <title>${printable(title)}</title>
          ${raw(`<style>${assets.style}</style>`)}
        </head>
        <body>
          <main>${raw(printable(String(html`${parts}`)))}</main>
          ${raw(`<script type="module">${assets.script}</script>`)}
        </body>
      </html>`,
  );
}
