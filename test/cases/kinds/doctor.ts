/** Each fault that doctor knows is caused on each of its versions. A case is a test file of such trials. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, globSync, openSync, rmSync } from "node:fs";
import { basename } from "node:path";
import { outcomesFolder } from "../../doctor/trials/outcomes.ts";
import { report } from "../../doctor/trials/report.ts";
import { project } from "../../lab/folders.ts";
import { oneOf, type Kind, type Named } from "../kind.ts";

interface TrialFile extends Named {
  readonly path: string;
}

const files = (): TrialFile[] =>
  globSync(["test/doctor/trials/*.e2e.test.ts", "test/lab/doctor-*.lab.test.ts"], { cwd: project })
    .toSorted()
    .map((path) => ({ id: basename(path).split(".")[0]!, path }));

export const doctor: Kind<TrialFile> = {
  name: "doctor",
  flags: { replay: "", record: "", "every-look": "" },
  jobs: 2,
  isOfCheckout: true,
  named(id) {
    const all = files();
    const ids = all.map((file) => file.id);
    return all[ids.indexOf(oneOf("only", id, ids))]!;
  },
  listed: ({ replay }) => (replay === undefined ? files() : []),
  describe: ({ path }) => path,
  // The runner of the test files installs what each needs.
  lacks: () => undefined,
  open() {
    rmSync(outcomesFolder, { recursive: true, force: true });
    return {
      async run({ path }, { transcript }) {
        const output = openSync(transcript.path, "a");
        // An exploration has each trial on each of its versions.
        const args = ["scripts/test.mjs", "explore", "--seed", "1", path];
        const env = { ...process.env, QUORATE_DOCTOR_OUTCOMES: outcomesFolder };
        const child = spawn(process.execPath, args, { cwd: project, env, stdio: ["ignore", output, output] });
        const [code] = await once(child, "close").finally(() => closeSync(output));
        return { outcome: code === 0 ? "passed" : "failed", acts: [] };
      },
    };
  },
  finish: (_latest, flags) =>
    report({ replays: "replay" in flags, records: "record" in flags, listsEveryLook: "every-look" in flags }),
};
