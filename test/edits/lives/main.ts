/** `npm run test:edits -- --lives N`: runs the chosen lives, prints a line for each, and counts the outcomes. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { runGenerator } from "../../lab/generator.js";
import { lifeNamed } from "./generate.js";
import { describeLife, type Life } from "./life.js";
import { optionsOf, usage } from "./options.js";
import { runLife } from "./run-life.js";
import { Site } from "./site.js";

await runGenerator<Life, Site>({
  usage,
  optionsOf: (args) => optionsOf({ directory: "lives", usualOperations: 12, lifeNamed }, args),
  describe: describeLife,
  lacks: () => labLacks() ?? lifeEtcdLacks(),
  prepare: (build) => Promise.resolve((life) => Site.of(life, build)),
  run: runLife,
});
