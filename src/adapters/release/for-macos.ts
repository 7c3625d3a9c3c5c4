/** etcd's programs for macOS. They run only on this machine, so they are cached apart from those that hosts get. */
import { join } from "node:path";
import type { ReleaseSpec } from "../../cluster-file/release-spec.ts";
import { cacheRoot } from "../../base/files/cache-root.ts";
import { fetchRelease, offeredVersions } from "./fetch.ts";
import type { Release } from "./release.ts";
import { officialSource } from "./sources/official.ts";
import type { Place } from "./sources/source.ts";

/** Of the sources that the spec allows, only the cache and the official site have such programs. */
export function openMacRelease(spec: ReleaseSpec, environment: NodeJS.ProcessEnv): Pick<Release, "fetch" | "offers"> {
  const root = join(cacheRoot(environment), "darwin");
  const places = spec.sources.flatMap((name): Place[] => {
    if (name === "official") return [officialSource({ base: spec.mirror, environment, system: "darwin" })];
    return name === "cache" ? [name] : [];
  });
  return {
    fetch: (version, arch, progress = () => undefined) => fetchRelease(root, places, version, arch, progress),
    offers: (arch) => offeredVersions(root, places, arch),
  };
}
