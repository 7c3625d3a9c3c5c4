/** `npm run test:edits -- --lives N`: runs the chosen lives, prints a line for each, and counts the outcomes. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { runGenerator } from "../../lab/generator.ts";
import { lifeNamed } from "./generate.ts";
import { describeLife, type Life } from "./life.ts";
import { optionsOf, usage } from "./options.ts";
import { runLife } from "./run-life.ts";
import { Site } from "./site.ts";

await runGenerator<Life, Site>({
  usage,
  optionsOf: (args) => optionsOf({ directory: "lives", usualOperations: 12, lifeNamed }, args),
  describe: describeLife,
  lacks: () => labLacks() ?? lifeEtcdLacks(),
  prepare: (build) => Promise.resolve((life) => Site.of(life, build)),
  run: runLife,
});
