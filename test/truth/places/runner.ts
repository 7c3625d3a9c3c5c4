/** Runs cases in the lab, one at a time: each gets a new cluster on one host with Docker, or on one node. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import prepareLabs from "../../lab/before-all.ts";
import { createDockerLab } from "../../lab/by-docker.ts";
import { createPodsLab } from "../../lab/by-pods.ts";
import type { Place, PlaceOptions } from "../../lab/place.ts";
import type { Result } from "../runner.ts";
import type { PlaceCase } from "./case.ts";
import { PlaceTrial } from "./trial.ts";

interface Machine {
  readonly create: (name: string, options: PlaceOptions) => Promise<Place>;
  readonly destroy: () => Promise<void>;
}

const quotaBytes = 4 << 20;
const secured = { tls: true, password: "correct-horse-7", subdirectory: true };

async function machineFor(place: PlaceCase["place"]): Promise<Machine> {
  await prepareLabs();
  if (place === "docker") {
    const docker = await createDockerLab();
    return { create: (name, options) => docker.compose(name, options), destroy: () => docker.destroy() };
  }
  const pods = await createPodsLab();
  return { create: (name, options) => pods.statefulSet(name, options), destroy: () => pods.destroy() };
}

export class PlaceRunner {
  #machine: Promise<Machine> | undefined;

  async run(one: PlaceCase): Promise<Result> {
    const folder = mkdtempSync(join(tmpdir(), `quorate-truth-${one.place}-`));
    try {
      const judgement = await this.#judge(one, join(folder, "transcript.txt"));
      if (judgement.outcome === "broken") return { ...judgement, folder };
      rmSync(folder, { recursive: true });
      return judgement;
    } catch (problem) {
      return { outcome: "error", breaches: [], summary: String(problem), folder };
    }
  }

  async close(): Promise<void> {
    await (await this.#machine)?.destroy();
  }

  async #judge(one: PlaceCase, transcript: string): Promise<Result> {
    const machine = await (this.#machine ??= machineFor(one.place));
    const options = { quotaBytes, version: one.version, ...(one.isSecured && secured) };
    const place = await machine.create(`case-${one.seed}`, options);
    try {
      return await new PlaceTrial(place, one, transcript).run();
    } finally {
      await place.remove();
    }
  }
}
