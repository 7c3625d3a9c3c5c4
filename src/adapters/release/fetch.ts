/** The versions that the sources offer, and fetching one release from the first source that has it. */
import { QuorateError } from "../../base/errors/errors.ts";
import { architecture } from "./arch.ts";
import { discard, provenBinaries } from "./binaries.ts";
import { findCached, keep, keyOf, newFolder, cachedVersions } from "./cache.ts";
import { unpinnedWarning } from "./catalogue.ts";
import { isDiskTrouble, unusableCache } from "./disk.ts";
import { requireAllowed, choose } from "../../base/versions/policy.ts";
import type { ReleaseFolder, Release, VersionPreference } from "./release.ts";
import type { Place, Progress, Source } from "./sources/source.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import { hasWeakRoles } from "../../base/versions/weak-roles.ts";

/**
 * @throws QuorateError E_RELEASE_VERSION, E_RELEASE_REFUSED or E_RELEASE_ARCH for an invalid request; an error that
 *   ends the search (see endsSearch) at once; the source's own error when there is only one source; otherwise
 *   E_RELEASE_NOT_FOUND with the reason of each source.
 */
export async function fetchRelease(
  root: string,
  places: readonly Place[],
  version: string,
  arch: string,
  progress: Progress,
  warn: (message: string) => void = () => undefined,
): Promise<ReleaseFolder> {
  requireAllowed(version, arch);
  architecture(arch);
  const failures: { name: string; error: QuorateError }[] = [];
  for (const place of places) {
    const name = place === "cache" ? place : place.name;
    try {
      const found =
        place === "cache"
          ? await findCached(root, keyOf(version, arch))
          : await fromSource(root, place, version, arch, progress);
      const unpinned = found && unpinnedWarning(found.source, version, arch);
      if (unpinned !== undefined) warn(unpinned);
      if (found !== undefined) return found;
      const none = `the cache ${root} holds no etcd ${version} for ${arch}`;
      failures.push({ name, error: new QuorateError("E_RELEASE_UNREACHABLE", none, { where: root }) });
    } catch (error) {
      if (!(error instanceof QuorateError) || endsSearch(place, error)) throw error;
      failures.push({ name, error });
      if (place === "cache") progress(0, undefined, `${error.message}; it is fetched again`);
    }
  }
  const only = failures[0];
  if (only !== undefined && failures.length === 1) throw only.error;
  throw notFound(version, arch, failures);
}

/**
 * Whether no further source is tried. A wrong digest may be an attack, and supplied files were named on purpose, so
 * neither is replaced silently. If the cache cannot be written, no other source helps.
 */
function endsSearch(place: Place, error: QuorateError): boolean {
  if (place === "cache") return false;
  const given =
    place.name === "given" && ["E_RELEASE_ARCHIVE", "E_RELEASE_BINARY", "E_RELEASE_GIVEN"].includes(error.code);
  return given || error.code === "E_RELEASE_DIGEST" || error.code === "E_RELEASE_CACHE";
}

/** Supplied files are identified by their content, so that they are copied into the cache only once. */
async function fromSource(
  root: string,
  source: Source,
  version: string,
  arch: string,
  progress: Progress,
): Promise<ReleaseFolder> {
  const identity = await source.identity?.(version, arch);
  const key = keyOf(version, arch, identity);
  const there = identity === undefined ? undefined : await findCached(root, key).catch(() => undefined);
  if (there !== undefined) return there;
  const into = await newFolder(root, key);
  try {
    const origin = await source.obtain({ version, arch, into, progress });
    const binaries = await provenBinaries(into, version, arch, source.system);
    return await keep(root, into, key, { version, arch, source: origin, binaries });
  } catch (error) {
    throw isDiskTrouble(error) ? unusableCache(root, error) : error;
  } finally {
    await discard(into);
  }
}

function notFound(
  version: string,
  arch: string,
  failures: readonly { name: string; error: QuorateError }[],
): QuorateError {
  const lines = failures.map(({ name, error }) => `${name}: ${error.message}`);
  const list = lines.length === 0 ? ["no source is named"] : lines;
  const message = { text: `no source has etcd ${version} for ${arch}`, list };
  return new QuorateError("E_RELEASE_NOT_FOUND", message, {
    expected: `etcd ${version} for ${arch}`,
    found: list.join("\n"),
    next: `fetch etcd-v${version}-linux-${arch}.tar.gz on another machine, and name its path as \`release.from\` in the cluster file`,
  });
}

const offersOf = (root: string, place: Place, arch: string): Promise<readonly string[]> =>
  place === "cache" ? cachedVersions(root, arch) : place.offers(arch);

/** All offered versions. An unavailable source is reported, but is not an error: its versions may not be needed. */
export async function offeredVersions(
  root: string,
  places: readonly Place[],
  arch: string,
): ReturnType<Release["offers"]> {
  const unasked: string[] = [];
  const offers = await Promise.all(
    places.map((place) =>
      offersOf(root, place, arch).catch((error: unknown) => {
        if (!(error instanceof QuorateError)) throw error;
        unasked.push(`${place === "cache" ? place : place.name}: ${error.message}`);
        return [];
      }),
    ),
  );
  return { versions: [...new Set(offers.flat())].sort(compareVersions), unasked };
}

/**
 * Asks the sources in order and chooses from the first one that offers an acceptable version. So an unreachable site
 * delays the search only once, by a few seconds, and two machines with the same network choose the same version. The
 * cache is last, because it has only releases that were fetched before. With `prefersSoundRoles`, a version whose roles
 * do not hold is chosen only after every source was asked.
 * @throws QuorateError E_RELEASE_GIVEN when the supplied files cannot be used; otherwise E_RELEASE_NOT_FOUND with the
 *   reason of each source.
 */
export async function newestRelease(
  root: string,
  places: readonly Place[],
  arch: string,
  { prefersSoundRoles = false }: VersionPreference = {},
): ReturnType<Release["newest"]> {
  const said: string[] = [];
  let weak: Awaited<ReturnType<Release["newest"]>> | undefined;
  const offering = places.filter((place) => place === "cache" || place.name !== "PATH");
  for (const place of offering.toSorted((a, b) => Number(a === "cache") - Number(b === "cache"))) {
    const source = place === "cache" ? place : place.name;
    try {
      const offered = await offersOf(root, place, arch);
      const isPicky = prefersSoundRoles && source !== "given";
      const sound = isPicky ? offered.filter((version) => !hasWeakRoles(version)) : offered;
      const chosen = choose(sound, arch) ?? choose(offered, arch);
      if (chosen !== undefined) {
        const { version, judgement } = chosen;
        const warnings = judgement.reasons.map(({ text }) => text);
        const found = { version, source, warnings, unpinned: unpinnedWarning(source, version, arch) };
        if (sound.includes(version)) return found;
        weak ??= { ...found, warnings: [...warnings, "no source has a version of etcd whose roles hold"] };
        continue;
      }
      said.push(
        `${source}: ${offered.length === 0 ? "nothing" : `only ${offered.join(", ")}, none of which is acceptable`}`,
      );
    } catch (error) {
      if (!(error instanceof QuorateError) || error.code === "E_RELEASE_GIVEN") throw error;
      said.push(`${source}: ${error.message}`);
    }
  }
  if (weak !== undefined) return weak;
  throw new QuorateError(
    "E_RELEASE_NOT_FOUND",
    { text: `no source has an acceptable etcd for ${arch}`, list: said },
    {
      found: said.join("\n"),
    },
  );
}
