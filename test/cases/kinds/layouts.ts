/** etcd changes under kube-apiserver and flannel, which are started in other people's ways. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { installClients } from "../../../scripts/test-clients.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { caseNamed, drawnCase } from "../../layouts/generate.ts";
import { describeCase, operations, type LayoutCase } from "../../layouts/layout.ts";
import { layerOfClients } from "../../layouts/programs.ts";
import { runCase } from "../../layouts/run-case.ts";
import { Site } from "../../layouts/site.ts";
import type { Kind } from "../kind.ts";

export const layouts: Kind<LayoutCase> = {
  name: "layouts",
  flags: { "every-operation": "" },
  jobs: 2,
  draw: (seed) => drawnCase(seed),
  named: caseNamed,
  varied: (one, flags) => (flags["every-operation"] === undefined ? one : { ...one, operations }),
  describe: describeCase,
  lacks: () => labLacks() ?? lifeEtcdLacks() ?? installClients(),
  async open({ build, release }) {
    const subject = { build, programs: await layerOfClients(build) };
    return {
      run: async (one, attempt) => runCase(attempt.use(await Site.of(one, subject)), one, attempt.transcript, release),
    };
  },
};
