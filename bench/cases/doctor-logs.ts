/** `doctor --logs` on a large log, against `jq -c .level`. QUORATE_BENCH_LOG_MB sets its size. */
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execute } from "../../test/lab/execute.ts";
import { project } from "../../test/lab/folders.ts";
import type { Case } from "../cases.ts";
import { main } from "../measured-build.ts";
import { takeTurns, type Figure } from "../measure.ts";
import { peakMegabytes, reportingMemory } from "../peak-memory.ts";

const megabytes = Number(process.env["QUORATE_BENCH_LOG_MB"] ?? 1000);
const timeout = 1_800_000;
const slowRequest = /apply request took too long|request stats|"msg":"trace\[|waiting for ReadIndex/;

/**
 * Repeats a real member's log, from its start to its restart. As in the large logs of sick clusters, most lines are
 * about slow requests, and so match a pattern; their keys, durations and IDs differ.
 * @returns the number of starts
 */
function writeLog(path: string): number {
  const real = readFileSync(join(project, "test", "doctor", "logs", "samples", "etcd-3.6.16.txt"), "utf8");
  const lines = real.split("\n").filter((line) => line.startsWith("{"));
  const slow = lines.filter((line) => slowRequest.test(line));
  const file = openSync(path, "w");
  let at = Date.parse("2026-01-01T00:00:00Z");
  let number = 0;
  const varied = (line: string): string => {
    number += 1;
    at += number % 500 === 0 ? 60_000 : 20;
    return line
      .replace(/"ts":"[^"]*"/, `"ts":"${new Date(at).toISOString().replace("Z", "123Z")}"`)
      .replace(/"(took|duration|time spent)":"[^"]*"/, `"$1":"${100 + (number % 899)}.${number % 997}ms"`)
      .replaceAll("/secret/", `/registry/pods/team-${number % 311}/web-${number}/`)
      .replaceAll(/trace\[\d+\]/g, `trace[${number}]`);
  };
  let starts = 0;
  for (let bytes = 0; bytes < megabytes * 1e6; starts += 2) {
    const block = [...lines, ...Array.from({ length: 500 }, () => slow).flat()];
    bytes += writeSync(file, `${block.map(varied).join("\n")}\n`);
  }
  closeSync(file);
  return starts;
}

interface Answer {
  readonly timeline?: { readonly entries: readonly { readonly kind: string; readonly count: number }[] };
}

async function measure(runs: number): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    const log = join(folder, "etcd.log");
    const starts = writeLog(log);
    const peaks: number[] = [];
    const ours = async (): Promise<number> => {
      const words = ["doctor", "--json", "--since", "2026-01-01T00:00:00Z", "--logs", log];
      const ended = await execute([process.execPath, ...reportingMemory, main, ...words], { cwd: folder, timeout });
      const entries = (JSON.parse(ended.stdout || "{}") as Answer).timeline?.entries ?? [];
      const counted = entries.reduce((sum, { kind, count }) => sum + (kind === "start" ? count : 0), 0);
      if (counted !== starts) throw new Error(`doctor counted ${counted} of ${starts} starts\n${ended.stderr}`);
      peaks.push(peakMegabytes(ended.stderr));
      return ended.took;
    };
    const anchor = async (): Promise<number> => {
      const ended = await execute(["sh", "-c", "jq -c .level etcd.log >/dev/null"], { cwd: folder, timeout });
      if (ended.code !== 0) throw new Error(`jq ended with ${ended.code}\n${ended.stderr}`);
      return ended.took;
    };
    const compared = await takeTurns(runs, ours, anchor);
    const of = `${megabytes} MB of log`;
    return [
      { name: "doctor-logs", kind: "ratio", limit: 3, ...compared, what: `doctor --logs ÷ \`jq -c .level\`, ${of}` },
      {
        name: "doctor-logs-memory",
        kind: "count",
        limit: 256,
        ours: peaks,
        anchor: [],
        what: `peak memory in MB, ${of}`,
      },
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const doctorLogs: Case = {
  name: "doctor-logs",
  title: "quorate doctor on a large log",
  needsLab: false,
  runs: 3,
  measure,
};
