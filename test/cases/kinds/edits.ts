/** The file of a running local cluster is edited and applied. */
import { join } from "node:path";
import { serialize } from "node:v8";
import { lifeEtcdLacks, testEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { caseNamed, drawnCase, singles, usualVersion } from "../../edits/cases.ts";
import { makeCertificates } from "../../edits/certificates.ts";
import type { Verdict } from "../../edits/trial.ts";
import type { Order } from "../../edits/worker.ts";
import { mainOf } from "../build.ts";
import { inDirectory, Isolation } from "../isolation.ts";
import type { Kind, Named } from "../kind.ts";

const worker = join(import.meta.dirname, "../../edits/worker.ts");

/** A case is only its ID here, since JSON would drop the edits that remove a field. */
const idOf = ({ id }: Named): Named => ({ id });

export const edits: Kind<Named> = {
  name: "edits",
  flags: { singles: "" },
  jobs: 4,
  draw: (seed) => idOf(drawnCase(seed)),
  named: (id) => idOf(caseNamed(id)),
  listed: (flags) => (flags["singles"] === undefined ? [] : singles.map(idOf)),
  describe: ({ id }) => caseNamed(id).end,
  lacks: (cases) =>
    cases.every(({ id }) => caseNamed(id).version === usualVersion) ? lifeEtcdLacks() : testEtcdLacks(),
  open({ build }) {
    const isolation = new Isolation();
    makeCertificates(join(isolation.work, "pki"));
    return {
      run: ({ id }, { transcript }) =>
        inDirectory(transcript, async (directory) => {
          const one = caseNamed(id);
          const inWorker = (task: Order["task"], mounted: string): Promise<string> => {
            const order: Order = { task, case: one, folder: isolation.seenAt, main: mainOf(build) };
            return isolation.runNode([worker, serialize(order).toString("base64")], mounted);
          };
          await isolation.copyPrepared(`${one.base}-${one.version}`, directory, (draft) => inWorker("prepare", draft));
          const { end, said, complaints } = JSON.parse(await inWorker("try", directory)) as Verdict;
          if (complaints.length > 0) return { outcome: "failed", complaint: complaints.join("; "), acts: said };
          return { outcome: "passed", acts: [...new Set(said.map((line) => line.split(":")[0]!))], labels: [end] };
        }),
      close: () => isolation.close(),
    };
  },
};
