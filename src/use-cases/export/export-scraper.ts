/** The client certificate with which Prometheus scrapes the members. */
import { mkdir, readdir, rm, rmdir } from "node:fs/promises";
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.js";
import { metricsUrlOf } from "./formats/prometheus/scrape.js";
import { quorateText } from "../../base/errors/instructions.js";
import { ifThere } from "../../base/files/if-there.js";
import { replaceFile } from "../../base/files/durable-file.js";
import { entryPattern, ignoreInGit } from "../../base/files/git-ignore.js";
import type { ClientIdentity } from "../../adapters/pki/authority.js";
import { nowOf, type AuthorityOptions } from "../../adapters/pki/ca.js";
import { isKeptClientValid, keptClient } from "../../adapters/pki/kept-client.js";
import type { World } from "../../world/world.js";
import { demandClient } from "../inspect/health.js";

export type ScraperWorld = Pick<World, "authority">;
export type ScraperOptions = Pick<AuthorityOptions, "passphrase" | "warn">;

/** The name in `quorate certs`, and the common name. etcd serves its metrics without such a user. */
const scraper = "prometheus-scraper";

const innerOf = ({ name }: Spec): string => `${scraper}-${name}`;

/** @returns the paths for the scrape configuration, which may be relative to the folder, and the written files */
export async function exportScraper(
  spec: Spec,
  world: ScraperWorld,
  folder: string,
  options: ScraperOptions,
): Promise<{ tls: ClientIdentity["files"] | undefined; written: string[] }> {
  if (spec.members.every((member) => metricsUrlOf(member).protocol === "http:")) {
    await retireScraper(spec, folder, options);
    return { tls: undefined, written: [] };
  }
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
  const inner = innerOf(spec);
  await mkdir(folder, { recursive: true });
  await mkdir(join(folder, inner), { recursive: true, mode: 0o700 });
  await ignoreInGit(join(folder, inner), Object.keys(files).map(entryPattern));
  for (const [name, text] of Object.entries(files)) await replaceFile(join(folder, inner, name), text);
  const tls = { ca: `${inner}/ca.pem`, cert: `${inner}/client.pem`, key: `${inner}/client-key.pem` };
  return { tls, written: Object.values(tls).map((path) => join(folder, path)) };
}

const exportedFiles: readonly string[] = ["client-key.pem", "client.pem", "ca.pem", ".gitignore"];

/** Removes what an earlier export wrote. Copies of it elsewhere work until the certificate is revoked. */
async function retireScraper(spec: Spec, folder: string, options: ScraperOptions): Promise<void> {
  const inner = join(folder, innerOf(spec));
  const found = await ifThere(readdir(inner));
  if (found?.includes("client-key.pem") === true) {
    for (const name of exportedFiles) await rm(join(inner, name), { force: true });
    if (found.every((name) => exportedFiles.includes(name))) await rmdir(inner);
    options.warn?.(`Prometheus needs no certificate now, so the one in ${inner} was removed with its key`);
  }
  if (spec.tls === undefined || spec.auth?.enabled === true) return;
  if (!(await isKeptClientValid(spec, scraper, nowOf(options)))) return;
  options.warn?.(
    "the certificate of an earlier export has not been revoked, so any copy of it may still read and write all keys. " +
      `Once Prometheus has the new configuration, run ${quorateText(spec, "certs", "revoke", scraper)}`,
  );
}
