/**
 * Runs the steps with which a repair stages and tries its new data, and removes what they have made. They run under the
 * lock, and without a journal.
 */
import type { HostAction } from "../../adapters/host/host.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { servingUrl } from "../../engine/observe/observation.ts";
import type { CopyData } from "../../engine/steps/copy-data.ts";
import { kindOf, type Step } from "../../engine/steps/kinds.ts";
import type { StepContext } from "../../engine/steps/step.ts";
import type { World } from "../../world/world.ts";
import type { Planned } from "../run/compare-before-adding.ts";
import { lackOfRoom } from "../run/preflight/room-to-stage.ts";
import { rehearsedData } from "./served-data.ts";
import type { Trial } from "../run/preflight/trial.ts";
import { databaseBytesOf } from "../../engine/observe/database.ts";

export const stagingOfData = "the new data, staged beside the old";

export function stagingTrials(planned: Planned, world: World, progress: StepContext["progress"]): Trial[] {
  const { surveyed, plan } = planned;
  const { spec, observation } = surveyed;
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const warnings = new Map<string, string>();
  async function perform(step: Step): Promise<string | undefined> {
    const newData = step.kind === "copy-data" ? await rehearsedData(step, surveyed, world) : undefined;
    await kindOf(step).run(step, { ...contextFor(step), newData }, undefined);
    return step.kind === "try-host" ? warnings.get(step.member) : undefined;
  }
  const contextFor = ({ member }: Step): StepContext => ({
    spec,
    world,
    hostOf: (name) => observation.hosts[name],
    urlOf: (name) => servingUrl(observation, memberNamed(spec, name)),
    progress,
    warn: (message) => warnings.set(member, message),
  });
  const lackOfPrograms = ({ member }: Step): string | undefined =>
    steps.some((step) => step.member === member && (step.kind === "install-release" || step.kind === "prepare-host"))
      ? "the restore would first prepare the host"
      : undefined;

  async function stage(step: Step, bytes: number, paths: readonly string[]): Promise<string | undefined> {
    const lack = lackOfRoom(surveyed, memberNamed(spec, step.member), bytes);
    if (lack !== undefined) return lack;
    try {
      return await perform(step);
    } finally {
      await world.host(step.member).act(paths.map((path): HostAction => ({ do: "remove", path })));
    }
  }

  /** Without room on the survivor's disk, its data is still made and tried on this machine. */
  function ofSurvivor(step: CopyData): Trial[] {
    const paths = [step.note.path, ...step.copies.map(({ to }) => to)];
    const staging = stage(step, databaseBytesOf(observation, step.member), paths);
    async function tryHere(): Promise<string | undefined> {
      const lack = await staging.catch(() => null);
      if (lack === null) return "its staging has failed";
      const salvaged = lack === undefined ? undefined : await rehearsedData(step, surveyed, world);
      await salvaged?.tryOut().finally(() => salvaged.remove());
      return undefined;
    }
    return [
      { what: "a cluster of one from its data, in a throw-away etcd", member: step.member, run: tryHere },
      { what: stagingOfData, member: step.member, run: () => staging },
    ];
  }

  return steps.flatMap((step): Trial[] => {
    const { member } = step;
    switch (step.kind) {
      case "try-host":
        return [{ what: "the new unit and its peers", member, run: async () => lackOfPrograms(step) ?? perform(step) }];
      case "send-data": {
        const bytes = step.files.reduce((sum, { length }) => sum + length, 0);
        return [
          {
            what: stagingOfData,
            member,
            run: async () => lackOfPrograms(step) ?? stage(step, bytes, [step.note.path, ...step.staged]),
          },
        ];
      }
      case "copy-data":
        return ofSurvivor(step);
      default:
        return [];
    }
  });
}
