/** Adds to the survey of a restore which hosts become nodes, and what speaks against it. Changes nothing. */
import type { NodePrograms } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { ControlPlanePart } from "../../../data/backup/control-plane-part.ts";
import { newNodeFile } from "../../../engine/observe/new-node.ts";
import { reachableHost } from "../../../engine/observe/observation.ts";
import { refuse, type Problem } from "../../../engine/plan/plan.ts";
import type { NewNodes } from "../../../engine/plan/restoration.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { World } from "../../../world/world.ts";
import type { Survey } from "../../run/survey/survey.ts";
import { differencesOn, otherCa } from "./make-node.ts";
import { leftToOperator, placeProblems, programProblems, versionProblems, warning } from "./node-problems.ts";
import type { SavedControlPlane } from "./saved-control-plane.ts";

/** @param load is called only when a node is new */
export async function withNewNodes(
  surveyed: Survey,
  world: World,
  load: () => Promise<SavedControlPlane>,
): Promise<Survey> {
  const { restoration } = surveyed;
  const newNodes = restoration && (await newNodesIn(surveyed, world, load));
  return restoration && newNodes ? { ...surveyed, restoration: { ...restoration, newNodes } } : surveyed;
}

async function newNodesIn(
  { spec, observation, restoration, version }: Survey,
  world: World,
  load: () => Promise<SavedControlPlane>,
): Promise<NewNodes | undefined> {
  const hostOf = ({ name }: MemberSpec): ReturnType<typeof reachableHost> => reachableHost(observation, name);
  // The others are refused for a reason of their own.
  const nodes = spec.members.filter((member) => hostOf(member)?.root === true);
  const bare = restoration?.isChecked === true ? [] : nodes.filter((one) => hostOf(one)?.node?.manifest === "absent");
  const isContinued = nodes.some((member) => hostOf(member)?.texts[newNodeFile(member)] !== undefined);
  if (bare.length === 0 && !isContinued) return undefined;
  const members = bare.map(({ name }) => name);
  const saved = await load().catch((error: unknown) => {
    // A restore that only continues needs neither the vault nor its keys.
    if (error instanceof QuorateError && (bare.length === 0 || error.code === "E_CONTROL_PLANE_FILES")) return error;
    throw error;
  });
  if (saved instanceof QuorateError) {
    const message = `there is no manifest of etcd on ${members.join(", ")}, and ${saved.message}`;
    const advice = adviceFor(spec, ...saved.instructions.remedies);
    const problems = bare.length === 0 ? [] : [refuse(saved.code, undefined, message, advice)];
    return { backup: undefined, members, problems };
  }
  const checked = bare.length === 0 ? [] : nodes;
  const found = await Promise.all(checked.map((one) => problemsOn(world, one, saved.part, bare.includes(one))));
  const ofVersion = bare.length === 0 ? [] : versionProblems(saved, version);
  return { backup: saved.backup, members, problems: [...found.flat(), ...ofVersion, ...leftToOperator(spec, saved)] };
}

/** Old nodes are compared too: with other CAs, they would not accept the new ones as peers. */
async function problemsOn(
  world: World,
  member: MemberSpec,
  part: ControlPlanePart,
  isNew: boolean,
): Promise<Problem[]> {
  const { name } = member;
  const differences = await differencesOn(world.host(name), part);
  if (differences.identity.length > 0) {
    const { code, message, advice } = otherCa(name, differences);
    return [refuse(code, name, message, advice)];
  }
  const problems = differences.others.map((path) =>
    warning(name, `${name} keeps its own ${path}, which differs from the backup's`, "make it the same on all nodes"),
  );
  if (!isNew) return problems;
  const answer = (programs: NodePrograms): void => void problems.push(...programProblems(part, name, programs));
  await world.host(name).act([{ do: "find-node-programs", answer }]);
  return [...problems, ...placeProblems(part, member)];
}
