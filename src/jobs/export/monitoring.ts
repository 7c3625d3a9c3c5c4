/** Writes the files that Prometheus and Grafana read. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.ts";
import { grafanaBoard } from "./formats/grafana/board.ts";
import { ruleTests } from "./formats/prometheus/rule-tests.ts";
import { ruleFile } from "./formats/prometheus/rules.ts";
import { scrapeConfig, type ServeTarget } from "./formats/prometheus/scrape.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { exportScraper, type ScraperOptions, type ScraperWorld } from "./export-scraper.ts";
import type { Context } from "../connect/context.ts";
import { withCurrentFile } from "../run/applied/applied-values.ts";
import { demandOwn, withExportErrors } from "../run/own-files.ts";
import { hasNotice, notice } from "../../base/files/notice.ts";

/**
 * Write `prometheus.yml`, `rules.yml`, `rules.test.yml`, and a client certificate for Prometheus if it needs one.
 * @param folder absolute; created if it does not exist
 * @returns absolute paths @throws QuorateError E_EXPORT, and the errors of issuing a certificate
 */
export async function exportPrometheus(
  spec: Spec,
  world: ScraperWorld,
  folder: string,
  options: ServeTarget & ScraperOptions = {},
): Promise<string[]> {
  const { stringify } = await import("yaml");
  let certificates: string[] = [];
  const files = await writeOwn(folder, ["prometheus.yml", "rules.yml", "rules.test.yml"], async () => {
    const { tls, written } = await exportScraper(spec, world, folder, options);
    certificates = written;
    // Prometheus reads YAML 1.1, in which a member named "no" needs quotes.
    return [scrapeConfig(spec, "rules.yml", tls, options), ruleFile(), ruleTests("rules.yml")].map(
      (content) => `# ${notice}\n${stringify(content, { version: "1.1", lineWidth: 120 })}`,
    );
  });
  return [...files, ...certificates];
}

/** `quorate export prometheus`: as `exportPrometheus`, on the current records and the applied file. */
export const exportPrometheusOf = (
  given: Context,
  folder: string,
  options: ServeTarget & ScraperOptions,
): Promise<string[]> =>
  withCurrentFile(given, {}, (context) => context.inApi((spec, api) => exportPrometheus(spec, api, folder, options)));

/** Write `grafana.json`. @param folder absolute @returns absolute paths @throws QuorateError E_EXPORT */
export const exportGrafana = (folder: string): Promise<string[]> =>
  writeOwn(folder, ["grafana.json"], async () => [`${JSON.stringify(grafanaBoard(notice), undefined, 2)}\n`]);

/** @param textsOf called only if none of the files is the operator's own */
async function writeOwn(folder: string, names: readonly string[], textsOf: () => Promise<string[]>): Promise<string[]> {
  const paths = names.map((name) => join(folder, name));
  return withExportErrors(async () => {
    for (const path of paths) await demandOwn(path, hasNotice);
    const texts = await textsOf();
    await mkdir(folder, { recursive: true });
    for (const [index, path] of paths.entries()) await replaceFile(path, texts[index] ?? "", 0o644);
    return paths;
  });
}
