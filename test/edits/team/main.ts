/** `npm run test:edits -- --lives N --team`: runs the chosen lives of a team, and counts the outcomes. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { runGenerator } from "../../lab/generator.js";
import { optionsOf, usage } from "../lives/options.js";
import type { Site } from "../lives/site.js";
import { lifeNamed } from "./generate.js";
import { describeLife, type TeamLife } from "./life.js";
import { runLife, siteOf } from "./run-life.js";

await runGenerator<TeamLife, Site>({
  usage,
  optionsOf: (args) => optionsOf({ directory: "team-lives", usualOperations: 6, lifeNamed }, args),
  describe: describeLife,
  lacks: () => labLacks() ?? lifeEtcdLacks(),
  prepare: (build) => Promise.resolve((life) => siteOf(life, build)),
  run: runLife,
});
