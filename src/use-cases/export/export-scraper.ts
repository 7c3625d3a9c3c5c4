/** The client certificate with which Prometheus scrapes the members. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.js";
import { metricsUrlOf } from "./formats/prometheus/scrape.js";
import { replaceFile } from "../../base/files/durable-file.js";
import type { ClientIdentity } from "../../adapters/pki/authority.js";
import type { AuthorityOptions } from "../../adapters/pki/ca.js";
import { keptClient } from "../../adapters/pki/kept-client.js";
import type { World } from "../../world/world.js";
import { demandClient } from "../inspect/health.js";

export type ScraperWorld = Pick<World, "authority">;
export type ScraperOptions = Pick<AuthorityOptions, "passphrase" | "warn">;

/** The name in `quorate certs`, and the common name. etcd serves its metrics without such a user. */
const scraper = "prometheus-scraper";

/** @returns the paths for the scrape configuration, which may be relative to the folder, and the written files */
export async function exportScraper(
  spec: Spec,
  world: ScraperWorld,
  folder: string,
  options: ScraperOptions,
): Promise<{ tls: ClientIdentity["files"] | undefined; written: string[] }> {
  if (spec.members.every((member) => metricsUrlOf(member).protocol === "http:")) return { tls: undefined, written: [] };
  // Also keeps a machine without the cluster's records from creating a CA of its own.
  const own = await demandClient(spec, world);
  if (spec.tls?.ca.kind === "given" && spec.tls.ca.key === undefined) {
    options.warn?.(
      "without the CA's key, prometheus.yml names quorate's own client certificate, which has full access",
    );
    return { tls: own?.files, written: [] };
  }
  const files = await keptClient(spec, world.authority, scraper, options);
  if (spec.auth?.enabled !== true)
    options.warn?.("unless etcd's authentication is enabled, this certificate can also read and write all keys");
  const inner = `${scraper}-${spec.name}`;
  await mkdir(folder, { recursive: true });
  await mkdir(join(folder, inner), { recursive: true, mode: 0o700 });
  for (const [name, text] of Object.entries({ ".gitignore": "*\n", ...files }))
    await replaceFile(join(folder, inner, name), text);
  const tls = { ca: `${inner}/ca.pem`, cert: `${inner}/client.pem`, key: `${inner}/client-key.pem` };
  return { tls, written: Object.values(tls).map((path) => join(folder, path)) };
}
