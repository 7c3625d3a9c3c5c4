/** `npm run test:edits -- --lives N --team`: runs the chosen lives of a team, and counts the outcomes. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { runGenerator } from "../../lab/generator.ts";
import { optionsOf, usage } from "../lives/options.ts";
import type { Site } from "../lives/site.ts";
import { lifeNamed } from "./generate.ts";
import { describeLife, type TeamLife } from "./life.ts";
import { runLife, siteOf } from "./run-life.ts";

await runGenerator<TeamLife, Site>({
  usage,
  optionsOf: (args) => optionsOf({ directory: "team-lives", usualOperations: 6, lifeNamed }, args),
  describe: describeLife,
  lacks: () => labLacks() ?? lifeEtcdLacks(),
  prepare: (build) => Promise.resolve((life) => siteOf(life, build)),
  run: runLife,
});
