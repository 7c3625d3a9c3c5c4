/** Finds an etcd that serves a snapshot on this machine: of the version that wrote it, or else of the same line. */
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { choose } from "../../base/versions/policy.ts";
import { compareVersions, isExactVersion, lineOf, unnamedVersion } from "../../base/versions/versions.ts";
import type { ReleaseSource, ReleaseSpec } from "../../cluster-file/release-spec.ts";
import { usualRelease } from "../../cluster-file/resolve/resolve.ts";
import { thisArch } from "./arch.ts";
import { openMacRelease } from "./for-macos.ts";
import { etcdOnPath, type EtcdPrograms } from "./on-path.ts";
import { openRelease } from "./open-release.ts";
import type { Release } from "./release.ts";

type Search = () => Promise<EtcdPrograms | undefined>;

/** The programs that the cluster's members run. */
export interface MemberPrograms {
  /** Otherwise they would be copied from a host and run here, which comes after the sources with verified digests. */
  readonly areOnThisMachine: boolean;
  find(fits: (programs: EtcdPrograms) => boolean): Promise<EtcdPrograms | undefined>;
}

/** A version that is refused, a pre-release, or a line. */
const noSuchVersion: readonly ErrorCode[] = ["E_RELEASE_REFUSED", "E_RELEASE_VERSION"];
/** Failures that say only that a source lacks a version. */
const absent: readonly ErrorCode[] = ["E_RELEASE_NOT_FOUND", "E_RELEASE_UNREACHABLE", ...noSuchVersion];

function linesFor(version: string): string[] {
  // 3.5 comes first, since it opens the files of all earlier versions.
  if (version === unnamedVersion) return ["3.5", "3.6", "3.7", "3.4"];
  // No source has etcd before 3.4. These lines read its snapshots, and still serve its v2 keys.
  return compareVersions(`${lineOf(version)}.0`, "3.4.0") < 0 ? ["3.4", "3.5"] : [lineOf(version)];
}

/**
 * @param spec the sources of a cluster file; undefined: PATH and the usual sources
 * @param version or a line, such as "3.5", or `unnamedVersion`
 * @throws QuorateError E_RELEASE_*
 */
export function etcdForProof(
  spec: ReleaseSpec | undefined,
  version: string,
  environment: NodeJS.ProcessEnv,
  ofMembers?: MemberPrograms,
): Promise<EtcdPrograms> {
  if (process.platform !== "linux") return withoutLinux(spec ?? usualRelease, version, environment);
  return spec === undefined
    ? fromUsualSources(version, environment, ofMembers)
    : fromSources(spec, version, environment);
}

async function fromSources(spec: ReleaseSpec, version: string, environment: NodeJS.ProcessEnv): Promise<EtcdPrograms> {
  const release = openRelease(spec, environment);
  try {
    return await fetched(release, version);
  } catch (error) {
    const isAbsent = error instanceof QuorateError && absent.includes(error.code);
    const other = isAbsent ? await ofLines(release, linesFor(version)) : undefined;
    if (other !== undefined) return other;
    if (!isAbsent || isExactVersion(version)) throw error;
    const { versions, unasked } = await release.offers(thisArch());
    throw new QuorateError("E_RELEASE_NOT_FOUND", `no source has a usable etcd ${linesFor(version).join(" or ")}`, {
      found: [versions.join(", ") || "no version", ...unasked].join("\n"),
      next: "in the cluster file, set `release.from` to the path of such a release, or add a source to `release.sources`",
    });
  }
}

async function fromUsualSources(
  version: string,
  environment: NodeJS.ProcessEnv,
  ofMembers: MemberPrograms | undefined,
): Promise<EtcdPrograms> {
  const lines = linesFor(version);
  const installed = (await etcdOnPath(environment)).filter((one) => lines.includes(lineOf(one.version)));
  const from = (...sources: ReleaseSource[]): Release => openRelease({ ...usualRelease, sources }, environment);
  const ready = from("cache", "official", "distribution");
  const ofMember: Search = async () => ofMembers?.find((one) => lines.includes(lineOf(one.version)));
  // A build takes minutes, so every finished program of the line comes first.
  const searches: Search[] = [
    async () => installed.find((one) => one.version === version),
    ...(ofMembers?.areOnThisMachine === true ? [ofMember] : []),
    () => fetched(ready, version),
    async () => installed[0],
    ofMember,
    () => ofLines(from("cache"), lines),
    () => ofLines(ready, lines),
    () => fetched(from("build"), version),
    () => ofLines(from("build"), lines),
  ];
  return firstFound(searches, lines);
}

/** The members' programs and supplied files are for Linux, so PATH counts even where a cluster file chooses sources. */
async function withoutLinux(spec: ReleaseSpec, version: string, environment: NodeJS.ProcessEnv): Promise<EtcdPrograms> {
  const lines = linesFor(version);
  const installed = (await etcdOnPath(environment)).filter((one) => lines.includes(lineOf(one.version)));
  const onPath: Search = async () => installed.find((one) => one.version === version) ?? installed[0];
  if (process.platform !== "darwin") return firstFound([onPath], lines);
  const release = openMacRelease(spec, environment);
  return firstFound([onPath, () => fetched(release, version), () => ofLines(release, lines)], lines);
}

async function firstFound(searches: readonly Search[], lines: readonly string[]): Promise<EtcdPrograms> {
  const reasons: string[] = [];
  for (const search of searches) {
    try {
      const found = await search();
      if (found !== undefined) return found;
    } catch (error) {
      // A wrong digest may be an attack, so nothing replaces these binaries silently.
      if (!(error instanceof QuorateError) || error.code === "E_RELEASE_DIGEST") throw error;
      if (!noSuchVersion.includes(error.code)) reasons.push(error.details.found ?? error.message);
    }
  }
  return notFound(lines, reasons);
}

function notFound(lines: readonly string[], reasons: readonly string[]): never {
  const wanted = `etcd ${lines.join(" or ")}`;
  const why = reasons[0] === undefined ? "" : ` (${reasons[0].replaceAll("\n", "; ")})`;
  throw new QuorateError("E_RELEASE_NOT_FOUND", `no ${wanted} is on PATH, and none could be fetched${why}`, {
    remedies: [
      byHand`put a directory with ${wanted} and its etcdutl on PATH (before 3.6, etcdctl is enough in place of etcdutl)`,
      again,
    ],
  });
}

async function fetched(release: Pick<Release, "fetch">, version: string): Promise<EtcdPrograms> {
  const { path, binaries } = await release.fetch(version, thisArch());
  return { version, path, tool: binaries.some(({ name }) => name === "etcdutl") ? "etcdutl" : "etcdctl" };
}

/** The best version on offer, of the first of these lines that has one. */
async function ofLines(
  release: Pick<Release, "fetch" | "offers">,
  lines: readonly string[],
): Promise<EtcdPrograms | undefined> {
  const { versions } = await release.offers(thisArch());
  for (const line of lines) {
    const offered = versions.filter((one) => lineOf(one) === line);
    const chosen = choose(offered, thisArch());
    if (chosen !== undefined) return fetched(release, chosen.version);
  }
  return undefined;
}
