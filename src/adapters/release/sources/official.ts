/**
 * The official release site, or a mirror with the same layout: BASE/v3.5.30/etcd-v3.5.30-linux-amd64.tar.gz, with
 * SHA256SUMS in the same folder. Both files come from the same site, so the sums detect damage but not forgery. If
 * quorate's own catalogue lists the archive, that digest must match too.
 */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import { proxyVariable } from "../../http/proxies.ts";
import { withoutLogin } from "../../http/request.ts";
import type { System } from "../arch.ts";
import { unpackTarball } from "../archive.ts";
import { archiveName, knownReleases, requirePinned } from "../catalogue.ts";
import { digestOf, parseChecksums, requireDigest } from "../digest.ts";
import { downloadTo, fetchText, type DownloadLimits, reach } from "../download.ts";
import { parseVersion } from "../../../base/versions/versions.ts";
import { unpackZip } from "../zip.ts";
import type { Source } from "./source.ts";

export interface OfficialOptions {
  /** Base URL. */
  readonly base: string;
  /** Default: Linux. */
  readonly system?: System;
  readonly limits?: DownloadLimits;
  readonly environment: NodeJS.ProcessEnv;
}

/** How many patch numbers after the newest known one are tried. */
const ahead = 20;

export function officialSource(options: OfficialOptions): Source {
  const site = { ...options, base: options.base.replace(/\/+$/, "") };
  return {
    name: "official",
    system: site.system,
    async offers(arch) {
      await reachSite(site);
      return (await Promise.all(knownReleases.map((known) => newestFrom(site, known, arch)))).flat();
    },
    async obtain({ version, arch, into, progress }) {
      await reachSite(site);
      const name = archiveName(version, arch, site.system);
      const url = `${site.base}/v${version}/${name}`;
      const sum = (await sumsOf(site, version))?.get(name);
      const where = withoutLogin(site.base);
      if (sum === undefined) throw new QuorateError("E_RELEASE_UNREACHABLE", `${where} has no ${name}`, { where });
      requirePinned(name, sum);
      const archive = join(into, name);
      await downloadTo(archive, url, (done, total) => progress(done, total, name), site.limits, site.environment);
      requireDigest(name, (await digestOf(archive)).sha256, sum, "SHA256SUMS beside it");
      progress(0, undefined, `unpacking ${name}`);
      await (site.system === "darwin" ? unpackZip(archive, into) : unpackTarball(archive, into));
      await rm(archive);
      return `official: ${withoutLogin(url)}`;
    },
  };
}

/** Available versions of a line, from the newest known one to the last before a gap in the patch numbers. */
async function newestFrom(site: OfficialOptions, known: string, arch: string): Promise<readonly string[]> {
  const { major, minor, patch } = parseVersion(known);
  const found: string[] = [];
  for (let next = patch; next <= patch + ahead; next += 1) {
    const version = `${major}.${minor}.${next}`;
    const sums = await sumsOf(site, version);
    if (sums?.has(archiveName(version, arch, site.system)) === true) found.push(version);
    else if (next > patch) break;
  }
  return found;
}

async function sumsOf(site: OfficialOptions, version: string): Promise<ReadonlyMap<string, string> | undefined> {
  const text = await fetchText(`${site.base}/v${version}/SHA256SUMS`, site.limits, site.environment);
  return text === undefined ? undefined : parseChecksums(text);
}

/** Skipped when there is a proxy, since the site need not be reachable directly then. */
async function reachSite({ base, environment }: OfficialOptions): Promise<void> {
  if (proxyVariable(base, environment) === undefined) await reach(base);
}
