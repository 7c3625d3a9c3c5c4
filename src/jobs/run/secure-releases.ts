/** Finds the programs that a plan installs, so that no run misses them after it has restarted or emptied a member. */
import type { OwnProgram, Release } from "../../adapters/release/release.js";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.js";
import { lineOf } from "../../base/versions/versions.js";
import { chosenRelease } from "../../cluster-file/connection-backup.js";
import { asFailure } from "../../data/backup/failure.js";
import { refuse, refused, type Plan, type Problem } from "../../engine/plan/plan.js";
import type { InstallRelease } from "../../engine/steps/install-release.js";
import { kindOf } from "../../engine/steps/kinds.js";
import type { World } from "../../world/world.js";
import type { Planned } from "./compare-before-adding.js";
import { ownProgramsOf } from "./survey/own-programs.js";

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
  return { kind: "missing", problem: refuse(fetched.code, step.member, fetched.message, fetched.next) };
}
