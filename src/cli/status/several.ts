/** `quorate status FILE…`: a line for each cluster. One that cannot be read hides no other. */
import { relative, resolve } from "node:path";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { errorJson } from "../../render/error-text.ts";
import { verdictHead } from "../../render/verdict-text.ts";
import { hanging } from "../../render/wrap.ts";
import { clusterFilesAt } from "../../serve/monitor/cluster-files.ts";
import { flagTarget } from "../connection/target.ts";
import { exit, type Session } from "../session.ts";
import { codeOfStatus, readStatus, type StatusFlags } from "./read.ts";
import { diskWarnings } from "../../render/disk-text.ts";

interface Line {
  readonly code: number;
  readonly text: string;
  /** It has a warning that changes no exit code. */
  readonly warns?: boolean;
  readonly json: object;
}

/** The clusters are read in turn, since each may ask for a password. @returns the worst exit code */
export async function printSeveral(session: Session, paths: readonly string[], flags: StatusFlags): Promise<number> {
  const files = filesAt(session, paths);
  const { style, width } = session.layout;
  const widest = Math.max(...files.map(({ length }) => length));
  const lines: Line[] = [];
  for (const file of files) {
    const { code, text, json, warns } = await lineOf({ ...session, file, fileFrom: "flag" }, flags);
    const sign = signOf(code, warns === true, style);
    // Scripts read one line for each cluster.
    session.print(
      ...hanging(`${sign} ${file.padEnd(widest)}  `, text, session.terminal.interactive ? width : Infinity),
    );
    lines.push({ code, text, json: { file, ...json } });
  }
  session.answer({ clusters: lines.map(({ json }) => json) });
  const worst = [exit.trouble, exit.degraded].find((code) => lines.some((line) => line.code === code));
  if (worst !== undefined) session.note("`quorate status -f FILE` shows the cause and the next step.");
  return worst ?? exit.done;
}

function signOf(code: number, warns: boolean, style: Session["layout"]["style"]): string {
  if (code === exit.done && !warns) return style.green("✓");
  return code === exit.done || code === exit.degraded ? style.yellow("!") : style.red("✗");
}

/** @throws QuorateError E_USAGE */
function filesAt({ terminal: { cwd }, access, fileFrom }: Session, paths: readonly string[]): string[] {
  const flag = fileFrom === "flag" ? "--file" : flagTarget(access)?.flag;
  if (flag !== undefined)
    throw new QuorateError("E_USAGE", `${flag} and ${paths[0]} exclude each other: each names a cluster`);
  const files = paths.flatMap((path) => {
    const found = clusterFilesAt(resolve(cwd, path), new Set());
    if (found.length === 0) throw new QuorateError("E_USAGE", `the directory ${path} has no cluster file`);
    return found.map((file) => (path.startsWith("/") ? file : relative(cwd, file)));
  });
  return [...new Set(files)];
}

async function lineOf(session: Session, flags: StatusFlags): Promise<Line> {
  try {
    const report = await readStatus(session, flags);
    const backups = report.trouble.length > 0 ? "; its backups need attention" : "";
    const clients = (report.clients?.problems.length ?? 0) > 0 ? "; its clients need attention" : "";
    const isOverridden = report.overrides?.some(({ severity }) => severity !== "warn") === true;
    const overrides = isOverridden ? "; a member's settings override its file" : "";
    const disks = diskWarnings(report.rows);
    return {
      code: codeOfStatus(report),
      warns: disks.length > 0,
      text: [verdictHead(report.connection.name, report.verdict), ...disks].join("; ") + backups + clients + overrides,
      json: report.json,
    };
  } catch (error) {
    const failure = error instanceof QuorateErrors ? error : asFailure(error);
    const first = failure instanceof QuorateErrors ? failure.problems[0] : undefined;
    const why = first === undefined ? failure.message : `${first.code}: ${first.message}`;
    return { code: exit.trouble, text: `not examined: ${why}`, json: errorJson(failure) };
  }
}
