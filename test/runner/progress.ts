/** The unit tests are one long job, so it says meanwhile how far it is and what has failed. */
import type { TestJob } from "./jobs.ts";
import { readReport } from "./report.ts";

const intervalMs = 10_000;

/** @param report the path of the job's report @returns what ends the output */
export function showProgress({ name, files }: TestJob, report: string): () => void {
  let linesRead = 0;
  const timer = setInterval(() => {
    const lines = readReport(report);
    for (const line of lines.slice(linesRead))
      if (line.kind === "test" && line.state === "failed") console.log(`        failed: ${line.file} > ${line.test}`);
    linesRead = lines.length;
    const ended = lines.filter(({ kind }) => kind === "file ended");
    console.log(`        ${name}: ${ended.length} of ${files.length} files`);
  }, intervalMs);
  return () => clearInterval(timer);
}
