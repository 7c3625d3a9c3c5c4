/** `keys ls` of one of Kubernetes' namespaces in a snapshot file, against `du` of that file. */
import { statSync } from "node:fs";
import { dirname } from "node:path";
import { execute, type Timed } from "../../test/lab/execute.ts";
import type { Case } from "../cases.ts";
import { main } from "../measured-build.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { peakMegabytes, reportingMemory } from "../peak-memory.ts";
import { snapshotFiles } from "../snapshot-files.ts";

/** As `kubernetesKey` has them. */
const namespaces = 200;

async function read(path: string, words: readonly string[], expected: RegExp): Promise<Timed> {
  const argv = [process.execPath, ...reportingMemory, main, ...words, "--snapshot", path];
  const ended = await execute(argv, { cwd: dirname(path), timeout: 600_000 });
  if (ended.code !== 0 || !expected.test(ended.stdout))
    throw new Error(`quorate ${words.join(" ")} ended with ${ended.code}\n${ended.stdout.slice(-500)}${ended.stderr}`);
  return ended;
}

async function measure(runs: number): Promise<Figure[]> {
  const file = (await snapshotFiles()).at(-1);
  if (file === undefined) throw new Error("there is no snapshot to read");
  const { path, keys } = file;
  const peaks: number[] = [];
  const list = async (): Promise<number> => {
    const total = new RegExp(String.raw` ${Math.ceil(keys / namespaces)} +\(total\)`);
    const { took, stderr } = await read(path, ["keys", "ls", "--namespace", "namespace-0"], total);
    peaks.push(peakMegabytes(stderr));
    return took;
  };
  const du = async (): Promise<number> =>
    (await read(path, ["du"], new RegExp(String.raw` ${keys} +\d+ +\(total\)`))).took;
  const compared = await takeTurns(runs, list, du);
  const of = `${keys} keys in ${Math.round(statSync(path).size / 1e6)} MB`;
  return [
    {
      name: "namespace",
      kind: "ratio",
      limit: 1.5,
      ...compared,
      what: `one of ${namespaces} namespaces ÷ \`du\`, ${of}`,
    },
    { name: "namespace-memory", kind: "count", limit: 256, ours: peaks, anchor: [], what: `peak memory in MB, ${of}` },
  ];
}

export const namespace: Case = {
  name: "namespace",
  title: "quorate keys ls of one namespace in a snapshot file",
  needsLab: false,
  runs: 7,
  measure,
};
