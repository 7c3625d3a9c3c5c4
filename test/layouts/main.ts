/** `npm run test:layouts`: runs the chosen cases, prints a line for each, and counts the outcomes. */
import { labLacks } from "../../scripts/lab-needs.mjs";
import { installClients } from "../../scripts/test-clients.mjs";
import { lifeEtcdLacks } from "../../scripts/test-etcd.mjs";
import { runGenerator } from "../lab/generator.ts";
import { describeCase, type LayoutCase } from "./layout.ts";
import { optionsOf, usage } from "./options.ts";
import { layerOfClients } from "./programs.ts";
import { runCase } from "./run-case.ts";
import { Site } from "./site.ts";

await runGenerator<LayoutCase, Site>({
  usage,
  optionsOf,
  describe: describeCase,
  lacks: () => labLacks() ?? lifeEtcdLacks() ?? installClients(),
  async prepare(build) {
    const subject = { build, programs: await layerOfClients(build) };
    return (one) => Site.of(one, subject);
  },
  run: runCase,
});
