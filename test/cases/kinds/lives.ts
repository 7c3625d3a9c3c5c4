/** Clusters on the lab's hosts go through operations and faults, with one operator or with a team. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { lifeNamed } from "../../edits/lives/generate.ts";
import { describeLife, type Life } from "../../edits/lives/life.ts";
import { runLife } from "../../edits/lives/run-life.ts";
import { Site } from "../../edits/lives/site.ts";
import { lifeNamed as teamLifeNamed } from "../../edits/team/generate.ts";
import { describeLife as describeTeamLife, type TeamLife } from "../../edits/team/life.ts";
import { runLife as runTeamLife, siteOf } from "../../edits/team/run-life.ts";
import { wholeNumber, type Flags, type Kind } from "../kind.ts";

function choosing<Case>(lifeOf: (id: string, operations: number) => Case, usualOperations: number) {
  const named = (id: string, flags: Flags): Case =>
    lifeOf(id, wholeNumber("operations", flags["operations"] ?? String(usualOperations)));
  return {
    flags: { operations: "N" },
    jobs: 2,
    named,
    draw: (seed: number, flags: Flags) => named(String(seed), flags),
    lacks: () => labLacks() ?? lifeEtcdLacks(),
  };
}

export const lives: Kind<Life> = {
  name: "lives",
  ...choosing(lifeNamed, 12),
  describe: describeLife,
  open: ({ build }) => ({
    run: async (life, attempt) => runLife(attempt.use(await Site.of(life, build)), life, attempt.transcript),
  }),
};

export const teamLives: Kind<TeamLife> = {
  name: "team-lives",
  ...choosing(teamLifeNamed, 6),
  describe: describeTeamLife,
  open: ({ build }) => ({
    run: async (life, attempt) => runTeamLife(attempt.use(await siteOf(life, build)), life, attempt.transcript),
  }),
};
