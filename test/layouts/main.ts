/** `npm run test:layouts`: runs the chosen cases, prints a line for each, and counts the outcomes. */
import { labLacks } from "../../scripts/lab-needs.mjs";
import { installClients } from "../../scripts/test-clients.mjs";
import { lifeEtcdLacks } from "../../scripts/test-etcd.mjs";
import { runGenerator } from "../lab/generator.js";
import { describeCase, type LayoutCase } from "./layout.js";
import { optionsOf, usage } from "./options.js";
import { layerOfClients } from "./programs.js";
import { runCase } from "./run-case.js";
import { Site } from "./site.js";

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
