/** One member's settings are spoilt, and get the edits that doctor prints. The cases share a lab. */
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { testEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { Clusters } from "../../repairs/mistakes/cluster.ts";
import { caseNamed, describeCase, drawnCase, type MistakeCase } from "../../repairs/mistakes/generate.ts";
import { runCase } from "../../repairs/mistakes/run-case.ts";
import type { Kind } from "../kind.ts";

export const mistakes: Kind<MistakeCase> = {
  name: "mistakes",
  draw: drawnCase,
  named: caseNamed,
  describe: describeCase,
  lacks: () => labLacks() ?? testEtcdLacks(),
  open({ build }) {
    const clusters = new Clusters(build);
    return {
      run(one, attempt) {
        attempt.use({ describeAccess: () => clusters.describeAccess(), destroy: async () => undefined });
        return runCase(clusters, one, attempt.transcript);
      },
      close: () => clusters.destroy(),
    };
  },
};
