/** `du` and `keys get` on a snapshot file, against `etcdutl snapshot status`, which checks no SHA-256. */
import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import { execute, type Timed } from "../../test/lab/execute.ts";
import { etcdFolder } from "../../test/support/etcd-binaries.ts";
import type { Case } from "../cases.ts";
import { kubernetesKey } from "../kubernetes-keys.ts";
import { version } from "../local-cluster.ts";
import { main } from "../measured-build.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { peakMegabytes, reportingMemory } from "../peak-memory.ts";
import { snapshotFiles, type SnapshotFile } from "../snapshot-files.ts";

interface Reader {
  readonly name: string;
  readonly words: readonly string[];
  readonly isRight: (output: string, file: SnapshotFile) => boolean;
}

async function succeed(argv: readonly string[], { path }: SnapshotFile): Promise<Timed> {
  const ended = await execute(argv, { cwd: dirname(path), timeout: 600_000 });
  if (ended.code !== 0) throw new Error(`${argv.join(" ")} ended with ${ended.code}\n${ended.stderr}`);
  return ended;
}

async function measure({ name, words, isRight }: Reader, runs: number): Promise<Figure[]> {
  const files = await snapshotFiles();
  const small = files[0];
  const large = files.at(-1);
  if (small === undefined || large === undefined) throw new Error("there is no snapshot to read");
  const peaks: number[] = [];
  const read = async (file: SnapshotFile, ...flags: readonly string[]): Promise<number> => {
    const argv = [process.execPath, ...reportingMemory, main, ...words, "--snapshot", file.path, ...flags];
    const { stdout, stderr, took } = await succeed(argv, file);
    if (!isRight(stdout, file)) throw new Error(`quorate ${name} printed something else:\n${stdout}`);
    if (file === large) peaks.push(peakMegabytes(stderr));
    return took;
  };
  const status = [join(etcdFolder(version), "etcdutl"), "snapshot", "status", large.path];
  const anchor = async (): Promise<number> => (await succeed(status, large)).took;
  const compared = await takeTurns(runs, () => read(large), anchor);
  // Only the smaller file would be hashed, which would flatter the growth.
  const unhashed = (file: SnapshotFile) => (): Promise<number> => read(file, "--skip-hash-check");
  const grown = await takeTurns(runs, unhashed(large), unhashed(small));
  const of = `${large.keys} keys in ${Math.round(statSync(large.path).size / 1e6)} MB`;
  const growth = `${large.keys} keys ÷ ${small.keys} keys, both without their SHA-256`;
  return [
    { name, kind: "ratio", limit: 3, ...compared, what: `${name} ÷ \`etcdutl snapshot status\`, ${of}` },
    { name: `${name}-memory`, kind: "count", limit: 256, ours: peaks, anchor: [], what: `peak memory in MB, ${of}` },
    { name: `${name}-growth`, kind: "ratio", limit: (1.1 * large.keys) / small.keys, ...grown, what: growth },
  ];
}

const caseOf = (title: string, reader: Reader): Case => ({
  name: reader.name,
  title,
  needsLab: false,
  runs: 7,
  measure: (runs) => measure(reader, runs),
});

export const du = caseOf("quorate du of a snapshot file", {
  name: "du",
  words: ["du"],
  isRight: (output, { keys }) => new RegExp(String.raw` ${keys} +\d+ +\(total\)`).test(output),
});

export const cat = caseOf("quorate keys get of one key in a snapshot file", {
  name: "cat",
  words: ["keys", "get", kubernetesKey(0)],
  isRight: (output) => output.startsWith("k8s\0") && output.length === 700,
});
