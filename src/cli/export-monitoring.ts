/** `quorate export prometheus` and `quorate export grafana`. */
import { join, relative, resolve } from "node:path";
import { InvalidArgumentError, type Command } from "commander";
import { adviceWord } from "../base/errors/advice.ts";
import { defaultServeUrl, type ServeTarget } from "../jobs/export/formats/prometheus/scrape.ts";
import { wrap } from "../render/wrap.ts";
import { secretsOf, type SecretOptions } from "./secrets.ts";
import { exit, type Session } from "./session.ts";
import { contextOf } from "./world.ts";

export interface MonitoringOptions extends SecretOptions, ServeTarget {
  readonly out?: string;
  readonly acceptFullAccess?: boolean;
}

function origin(text: string): string {
  if (/^https?:\/\/[^/@?#]+\/?$/.test(text) && URL.canParse(text)) return text;
  throw new InvalidArgumentError(`Expected a URL without a path, such as ${defaultServeUrl}.`);
}

export const declareMonitoring = (command: Command): Command =>
  command
    .option("--serve <url>", `where \`quorate serve\` listens; default: ${defaultServeUrl}`, origin)
    .option("--serve-token-file <path>", "the file with the token for its /metrics")
    .option("--serve-ca <path>", "the certificate to trust for it")
    .option("--accept-full-access", "give Prometheus a key although it would also open all keys");

export async function exportMonitoring(
  session: Session,
  what: "prometheus" | "grafana",
  options: MonitoringOptions,
): Promise<number> {
  const { exportGrafana, exportPrometheusOf } = await import("../jobs/export/monitoring.ts");
  const { cwd } = session.terminal;
  const { out = "monitoring", serve, acceptFullAccess } = options;
  const folder = resolve(cwd, out);
  const [serveTokenFile, serveCa] = [options.serveTokenFile, options.serveCa].map((path) => path && resolve(cwd, path));
  const warn = (line: string): void => session.warn(`! ${wrap(line, session.layout.width - 2).join("\n  ")}`);
  const { passphrase } = secretsOf(session, options);
  const request = { serve, serveTokenFile, serveCa, acceptFullAccess, warn, passphrase };
  const files = await (what === "grafana"
    ? exportGrafana(folder)
    : exportPrometheusOf(contextOf(session), folder, request));
  session.answer({ files });
  session.print(...files.map((path) => join(out, relative(folder, path))));
  if (what === "grafana") session.note("", "In Grafana: Dashboards, New, Import.");
  else
    session.note(
      "",
      `Test:  promtool test rules ${adviceWord(join(out, "rules.test.yml"))}`,
      `Start: prometheus --config.file ${adviceWord(join(out, "prometheus.yml"))}`,
    );
  return exit.done;
}
