/** Start of the command line. The anchor is the smallest program that Node can run. */
import { tmpdir } from "node:os";
import { quorate } from "../as-installed.ts";
import type { Case } from "../cases.ts";
import { must } from "../../test/lab/execute.ts";
import { takeTurns, timed } from "../measure.ts";

export const help: Case = {
  name: "help",
  title: "quorate --help ÷ node -e 0",
  needsLab: false,
  runs: 31,
  async measure(runs) {
    const ours = async (): Promise<number> => (await quorate(tmpdir(), "--help")).took;
    const anchor = (): Promise<number> => timed(() => must([process.execPath, "-e", "0"]));
    const taken = await takeTurns(runs, ours, anchor);
    return [
      { name: "help", kind: "ratio", limit: 2, ...taken, what: "`quorate --help` ÷ `node -e 0`, whole processes" },
    ];
  },
};
