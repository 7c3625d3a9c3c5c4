/** The outside judge in containers or pods. Each case gets a new cluster on one host with Docker, or on one node. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { installClients } from "../../../scripts/test-clients.mjs";
import { testEtcdLacks } from "../../../scripts/test-etcd.mjs";
import prepareLabs from "../../lab/before-all.ts";
import { createDockerLab } from "../../harness/drivers/docker.ts";
import { createPodsLab } from "../../harness/drivers/pods.ts";
import type { Place, PlaceOptions } from "../../harness/drivers/containers.ts";
import { verdictOf } from "../../truth/open-trials.ts";
import { describePlaceCase, placeCaseOf, places as names, type PlaceCase } from "../../truth/places/case.ts";
import { PlaceTrial } from "../../truth/places/trial.ts";
import { oneOf, wholeNumber, type Flags, type Kind, type Named } from "../kind.ts";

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

function draw(seed: number, { place = "docker" }: Flags): PlaceCase & Named {
  return { ...placeCaseOf(oneOf("place", place, names), seed), id: `${place}-${seed}` };
}

export const places: Kind<PlaceCase & Named> = {
  name: "places",
  flags: { place: names.join("|") },
  isOfCheckout: true,
  draw,
  named(id) {
    const [place, seed = ""] = id.split("-");
    return draw(wholeNumber("only", seed), { place });
  },
  describe: describePlaceCase,
  lacks: () => labLacks() ?? testEtcdLacks() ?? installClients(),
  open() {
    const machines: Partial<Record<PlaceCase["place"], Promise<Machine>>> = {};
    return {
      async run(one, { transcript }) {
        const machine = await (machines[one.place] ??= machineFor(one.place));
        const options = { quotaBytes, version: one.version, ...(one.isSecured && secured) };
        const place = await machine.create(`case-${one.seed}`, options);
        return verdictOf(await new PlaceTrial(place, one, transcript.path).run().finally(() => place.remove()));
      },
      close: () => Promise.allSettled(Object.values(machines).map(async (machine) => (await machine).destroy())),
    };
  },
};
