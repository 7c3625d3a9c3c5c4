/** Finds the programs that a plan installs, so that no run misses them after it has restarted or emptied a member. */
import { posix } from "node:path";
import type { Host, HostQuestion, PathStat, Reachable } from "../../adapters/host/host.ts";
import type { OwnProgram, Release } from "../../adapters/release/release.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { lineOf } from "../../base/versions/versions.ts";
import { chosenRelease } from "../../cluster-file/connection-backup.ts";
import { memberNamed, type Spec } from "../../cluster-file/spec.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import { questionAbout } from "../../engine/observe/question.ts";
import { refuse, refused, type Plan, type Problem } from "../../engine/plan/plan.ts";
import type { InstallRelease } from "../../engine/steps/install-release.ts";
import { kindOf } from "../../engine/steps/kinds.ts";
import type { World } from "../../world/world.ts";
import type { Planned } from "./compare-before-adding.ts";
import type { Survey } from "./survey/survey.ts";

type Progress = Parameters<Release["fetch"]>[2];

/** The others, such as a wrong digest, must not be passed over. */
const absent: readonly ErrorCode[] = ["E_RELEASE_NOT_FOUND", "E_RELEASE_UNREACHABLE"];

type Supply =
  /** The step gets them from `world.release`. */
  | { readonly kind: "release" }
  | { readonly kind: "own"; readonly step: InstallRelease; readonly programs: readonly OwnProgram[] }
  | { readonly kind: "missing"; readonly problem: Problem };

/** @returns the plan, which is refused if programs are missing, and the world in which to apply it */
export async function secureReleases(
  planned: Planned,
  world: World,
  progress?: Progress,
): Promise<{ readonly plan: Plan; readonly world: World }> {
  const { plan } = planned;
  if (refused(plan)) return { plan, world };
  const supplies = await Promise.all(installsIn(plan).map((one) => supplyOf(one, planned, world, progress)));
  const problems = onceEach(supplies.flatMap((one) => (one.kind === "missing" ? [one.problem] : [])));
  if (problems.length > 0) return { plan: { ...plan, problems: [...plan.problems, ...problems] }, world };
  const own = supplies.filter((one) => one.kind === "own");
  if (own.length === 0) return { plan, world };
  const ownPrograms: World["ownPrograms"] = (member, version) =>
    own.find(({ step }) => step.member === member && step.version === version)?.programs;
  return { plan, world: { ...world, ownPrograms } };
}

/** A release that several members lack is one problem, of no member in particular. */
function onceEach(problems: readonly Problem[]): Problem[] {
  return problems.flatMap((problem) => {
    const alike = problems.filter(({ message }) => message === problem.message);
    if (alike[0] !== problem) return [];
    return [alike.length === 1 ? problem : { ...problem, member: undefined }];
  });
}

interface Install {
  readonly step: InstallRelease;
  /**
   * A stage before it changes data or members, or restarts a member. Otherwise the run itself may fetch, since a failure
   * does no harm.
   */
  readonly isLate: boolean;
}

function installsIn({ stages }: Plan): Install[] {
  const first = stages.findIndex(({ steps }) =>
    steps.some((step) => step.kind === "restart-member" || ["data", "membership"].includes(kindOf(step).risk)),
  );
  return stages.flatMap(({ steps }, index) =>
    steps.flatMap((step) => (step.kind === "install-release" ? [{ step, isLate: first >= 0 && index > first }] : [])),
  );
}

async function supplyOf(
  { step, isLate }: Install,
  planned: Planned,
  world: World,
  progress: Progress,
): Promise<Supply> {
  const found = await ownProgramsOf(planned.surveyed, world.host(step.member), step).catch(asFailure);
  const programs = found instanceof QuorateError ? [] : found;
  const has = (name: OwnProgram["name"]): boolean => programs.some((one) => one.name === name);
  const canServe = has("etcd") && has("etcdctl");
  const canRestore = canServe && (has("etcdutl") || lineOf(step.version) === "3.4");
  // Sources that the cluster file chooses come first.
  if (canRestore && chosenRelease(planned.surveyed.spec) === undefined) return { kind: "own", step, programs };
  const isLastResort = planned.plan.goal === "restored" ? canRestore : canServe;
  if (!isLate && !isLastResort) return { kind: "release" };
  const fetched = await world.release.fetch(step.version, step.arch, progress).catch(asFailure);
  if (!(fetched instanceof QuorateError)) return { kind: "release" };
  if (isLastResort && absent.includes(fetched.code)) return { kind: "own", step, programs };
  return { kind: "missing", problem: refuse(fetched.code, step.member, fetched.message, fetched.advice) };
}

const elfMagic = Buffer.from("\u007FELF");

/**
 * The programs of etcd that a unit of somebody else starts. They are only read, and never leave their host.
 * @returns etcd, and its tools as far as they lie beside it; nothing unless that etcd has this version
 */
async function ownProgramsOf(
  { spec, observation }: Survey,
  host: Host,
  wanted: { readonly member: string; readonly version: string },
): Promise<OwnProgram[]> {
  const { next, running } = reachableHost(observation, wanted.member)?.foreignStart ?? {};
  const started = [next?.arguments[0], running?.arguments[0]].find(isEtcdPath);
  if (started === undefined) return [];
  const ask = askerOf(spec, host, wanted.member);
  const linked = await ask({ stats: [started] });
  const etcd = linked?.stats[started] && linked.disks[started]?.real;
  // A script in its place may add flags of its own, or start the member when it is asked for its version.
  if (etcd === undefined || !(await isBinary(host, etcd))) return [];
  const beside = (name: string): string => posix.join(posix.dirname(etcd), name);
  const candidates = [
    { name: "etcd", path: etcd },
    { name: "etcdctl", path: beside("etcdctl") },
    { name: "etcdutl", path: beside("etcdutl") },
  ] as const;
  const paths = candidates.map(({ path }) => path);
  const found = await ask({ stats: paths, digests: paths, binary: { path: etcd, user: spec.service.user } });
  if (found?.binaryVersion !== wanted.version) return [];
  return candidates.flatMap(({ name, path }) => {
    const sha256 = found.digests[path];
    return sha256 !== undefined && isProgram(found.stats[path]) ? [{ name, path, sha256 }] : [];
  });
}

const isEtcdPath = (path: string | undefined): path is string =>
  path !== undefined && /^\/(?:\P{Cc}*\/)?etcd[\w.-]*$/u.test(path) && posix.normalize(path) === path;

/** The copy can be read by everyone, so a link, which may lead to a key, is none. */
const isProgram = (stat: PathStat | undefined): boolean =>
  stat?.kind === "file" && (Number.parseInt(stat.mode, 8) & 0o111) !== 0;

const askerOf =
  (spec: Spec, host: Host, member: string) =>
  async (more: Partial<HostQuestion>): Promise<Reachable | undefined> => {
    const seen = await host.observe({ ...questionAbout(memberNamed(spec, member), spec.service), ...more });
    return seen.reach === "reachable" ? seen : undefined;
  };

async function isBinary(host: Host, path: string): Promise<boolean> {
  let first: Uint8Array = new Uint8Array();
  await host.act([{ do: "read-part", path, offset: 0, length: elfMagic.length, answer: (bytes) => (first = bytes) }]);
  return elfMagic.equals(first);
}
