/** Other people's set-ups get a fault, and doctor's first command. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { installClients } from "../../../scripts/test-clients.mjs";
import { testEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { placeOf, places, type RepairCase } from "../../repairs/case.ts";
import {
  caseNamed,
  describeTraits,
  drawnCase,
  firstSeedWithUsers,
  matrix,
  withTraits,
} from "../../repairs/generate.ts";
import { Labs } from "../../repairs/labs.ts";
import { recordRepaired } from "../../repairs/recordings.ts";
import { runCase } from "../../repairs/run-case.ts";
import { oneOf, type Kind } from "../kind.ts";

export const repairs: Kind<RepairCase> = {
  name: "repairs",
  flags: { place: places.join("|"), matrix: "", traits: "NAME=VALUE,…", record: "" },
  firstSeed: firstSeedWithUsers,
  jobs: 2,
  draw: (seed, { place }) => drawnCase(seed, place === undefined ? undefined : oneOf("place", place, places)),
  named: caseNamed,
  listed: (flags) => (flags["matrix"] === undefined ? [] : matrix()),
  varied: (one, { traits }) => (traits === undefined ? one : withTraits(one, traits)),
  describe: describeTraits,
  groupOf: placeOf,
  lacks: (cases) =>
    labLacks() ?? testEtcdLacks() ?? (cases.some((one) => placeOf(one) !== "units") ? installClients() : undefined),
  open({ build }) {
    const labs = new Labs(build);
    return {
      async run(one, attempt) {
        const loan = attempt.use(await labs.lend(one));
        const { isLabSpoiled, ...verdict } = await runCase(loan.site, one, attempt.transcript);
        loan.isSound = !isLabSpoiled;
        return verdict;
      },
      close: () => labs.destroy(),
    };
  },
  finish(latest, { record }) {
    if (record !== undefined) console.log(`recorded: ${recordRepaired(latest)}`);
    return true;
  },
};
