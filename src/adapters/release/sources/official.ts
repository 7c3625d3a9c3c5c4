/**
 * The official release site, or a mirror with the same layout: BASE/v3.5.30/etcd-v3.5.30-linux-amd64.tar.gz, with
 * SHA256SUMS in the same folder. Both files come from the same site, so the sums detect damage but not forgery. If
 * quorate's own catalogue lists the archive, that digest must match too.
 */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../../base/errors/errors.js";
import { unpackTarball } from "../archive.js";
import { archiveName, knownReleases, requirePinned } from "../catalogue.js";
import { digestOf, parseChecksums, requireDigest } from "../digest.js";
import { downloadTo, fetchText, type DownloadLimits, reach } from "../download.js";
import { parseVersion } from "../../../base/versions/versions.js";
import type { Source } from "./source.js";

export interface OfficialOptions {
  /** Base URL. */
  readonly base: string;
  readonly limits?: DownloadLimits;
  readonly environment: NodeJS.ProcessEnv;
}

/** How many patch numbers after the newest known one are tried. */
const ahead = 20;

export function officialSource(options: OfficialOptions): Source {
  const site = { ...options, base: options.base.replace(/\/+$/, "") };
  return {
    name: "official",
    async offers(arch) {
      await reachSite(site);
      return (await Promise.all(knownReleases.map((known) => newestFrom(site, known, arch)))).flat();
    },
    async obtain({ version, arch, into, progress }) {
      await reachSite(site);
      const name = archiveName(version, arch);
      const url = `${site.base}/v${version}/${name}`;
      const sum = (await sumsOf(site, version))?.get(name);
      if (sum === undefined)
        throw new QuorateError("E_RELEASE_UNREACHABLE", `${site.base} has no ${name}`, { where: site.base });
      requirePinned(name, sum);
      const archive = join(into, name);
      await downloadTo(archive, url, (done, total) => progress(done, total, name), site.limits);
      requireDigest(name, (await digestOf(archive)).sha256, sum, "SHA256SUMS beside it");
      progress(0, undefined, `unpacking ${name}`);
      await unpackTarball(archive, into);
      await rm(archive);
      return `official: ${url}`;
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
    if (sums?.has(archiveName(version, arch)) === true) found.push(version);
    else if (next > patch) break;
  }
  return found;
}

async function sumsOf(site: OfficialOptions, version: string): Promise<ReadonlyMap<string, string> | undefined> {
  const text = await fetchText(`${site.base}/v${version}/SHA256SUMS`, site.limits);
  return text === undefined ? undefined : parseChecksums(text);
}

/** Skipped when Node sends requests through a proxy, since the site need not be reachable directly then. */
async function reachSite({ base, environment }: OfficialOptions): Promise<void> {
  if (environment["NODE_USE_ENV_PROXY"] !== undefined) return;
  const proxy = ["HTTPS_PROXY", "https_proxy"].find((name) => environment[name] !== undefined);
  await reach(base).catch((error: unknown) => {
    if (proxy === undefined || !(error instanceof QuorateError)) throw error;
    const hint = `${error.message} (${proxy} is set; Node from version 24 on uses it when NODE_USE_ENV_PROXY=1 is set)`;
    throw new QuorateError("E_RELEASE_UNREACHABLE", hint, error.details);
  });
}
