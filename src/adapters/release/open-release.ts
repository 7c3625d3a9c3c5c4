/**
 * Opens the sources of etcd binaries and tries them in the order of the cluster file. The usual order: given (the user
 * named it), cache (no network), official (newest, and built by etcd itself), distribution (signed, and reachable where
 * the official site is not), build (needs only Go and a module proxy, but takes minutes). For every source, digests are
 * checked before unpacking, architecture and version are verified, and the cache gets a complete folder or none.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { cacheRoot } from "../../base/files/cache-root.ts";
import { fetchRelease, newestRelease, offeredVersions } from "./fetch.ts";
import type { ReleaseSpec } from "../../cluster-file/release-spec.ts";
import { usualRelease } from "../../cluster-file/resolve/resolve.ts";
import type { Release, ReleaseFolder } from "./release.ts";
import { buildSource } from "./sources/build.ts";
import { distributionSource } from "./sources/distribution.ts";
import { installedSource } from "./sources/installed.ts";
import { suppliedSource } from "./sources/supplied.ts";
import { officialSource } from "./sources/official.ts";
import type { Place } from "./sources/source.ts";

/**
 * Does not read or connect to anything until a method is called.
 * @param environment its PATH decides which apt and go are found
 * @param notice gets one line for each source that is asked for its versions over the network
 */
export function openRelease(
  spec: ReleaseSpec,
  environment: NodeJS.ProcessEnv = process.env,
  notice: (line: string) => void = () => undefined,
): Release {
  const root = cacheRoot(environment);
  const places = placesOf(spec, root, environment).map((place) => announced(place, notice));
  const had = new Map<string, Promise<ReleaseFolder>>();
  // A fetch before the run has nobody to warn, so the warning waits for the first caller that has.
  const warnings = new Map<string, string>();
  // Several hosts get the same binaries at about the same time. Each file is read once and freed when no host needs it.
  const reading = new Map<string, WeakRef<Promise<Uint8Array>>>();
  return {
    newest: (arch, preference) => newestRelease(root, places, arch, preference),
    offers: (arch) => offeredVersions(root, places, arch),
    async fetch(version, arch, progress = () => undefined, warn) {
      const key = `${version} ${arch}`;
      const folder =
        had.get(key) ?? fetchRelease(root, places, version, arch, progress, (text) => warnings.set(key, text));
      had.set(key, folder);
      // A failed fetch is tried again by the next call. A successful one is not verified again.
      folder.catch(() => had.delete(key));
      const fetched = await folder;
      const warning = warnings.get(key);
      if (warn !== undefined && warning !== undefined && warnings.delete(key)) warn(warning);
      return fetched;
    },
    read({ path }, name) {
      const file = join(path, name);
      const bytes = reading.get(file)?.deref() ?? readFile(file);
      reading.set(file, new WeakRef(bytes));
      bytes.catch(() => reading.delete(file));
      return bytes;
    },
  };
}

function announced(place: Place, notice: (line: string) => void): Place {
  if (place === "cache" || place.name === "given" || place.name === "PATH") return place;
  let isKnown = false;
  return {
    ...place,
    offers(arch) {
      if (!isKnown) notice(`Asking the source "${place.name}" for versions of etcd ...`);
      isKnown = true;
      return place.offers(arch);
    },
  };
}

function placesOf(spec: ReleaseSpec, root: string, environment: NodeJS.ProcessEnv): readonly Place[] {
  return spec.sources.flatMap((name): Place[] => {
    switch (name) {
      case "cache":
        return ["cache"];
      case "given":
        return spec.given === undefined ? [] : [suppliedSource(spec.given)];
      case "official":
        return [officialSource({ base: spec.mirror, environment })];
      case "distribution":
        return [distributionSource({ root, suites: spec.suites, environment })];
      case "build":
        // Unless the file chooses its sources, programs that are there come before a build, which takes minutes.
        return [
          ...(isDeepStrictEqual(spec, usualRelease) ? [installedSource(environment)] : []),
          buildSource(environment),
        ];
    }
  });
}
