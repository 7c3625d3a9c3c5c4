/** Prints the reports of drills as they end, and writes the files that were asked for. */
import { resolve } from "node:path";
import type { Command } from "commander";
import type { DrillReport, LeftOutDrill } from "../adapters/records/drill-report.ts";
import { drillName } from "../cluster-file/drill.ts";
import type { JobEvent } from "../jobs/events.ts";
import { drillLines, leftOutLines } from "../render/drill-text.ts";
import { problemLines } from "../render/error-text.ts";
import { demandWritable, writeOutput } from "../base/files/output-file.ts";
import type { Session } from "./session.ts";

export interface DrillFiles {
  readonly html?: string | undefined;
  readonly history?: string | undefined;
}

export const declareHtml = (command: Command): Command =>
  command.option("--html <file>", "write the report and its charts as one HTML file");

export class DrillView {
  readonly #session: Session;
  readonly #cluster: string;
  readonly #paths: DrillFiles;
  readonly #drills: DrillReport[] = [];
  readonly #leftOut: LeftOutDrill[] = [];
  readonly #histories: string[] = [];

  private constructor(session: Session, cluster: string, paths: DrillFiles) {
    this.#session = session;
    this.#cluster = cluster;
    this.#paths = paths;
  }

  /** @throws QuorateError for a file that could not be written, so that no fault is wasted */
  static async open(session: Session, cluster: string, files: DrillFiles): Promise<DrillView> {
    const [html, history] = [files.html, files.history].map((path) => path && resolve(session.terminal.cwd, path));
    if (html) await demandWritable(html, "html");
    if (history) await demandWritable(history, "history");
    return new DrillView(session, cluster, { html, history });
  }

  show(event: JobEvent): void {
    const session = this.#session;
    const { width } = session.layout;
    if (event.type === "drills-planned") {
      if (this.#leftOut.length > 0) session.print("");
      session.print("One after the other, each on one member:", ...event.drills.map((one) => `  ${drillName(one)}`));
      for (const effect of event.effects ?? []) session.print("", ...problemLines(effect, session.layout));
    }
    if (event.type === "drill-left-out") {
      this.#leftOut.push(event.leftOut);
      session.event({ type: "drill-left-out", ...event.leftOut });
      session.print("", ...leftOutLines(event.leftOut, width));
    }
    if (event.type !== "drilled") return;
    this.add(event.drill);
    if (this.#paths.history && event.history) this.#histories.push(`${JSON.stringify(event.history)}\n`);
    session.event({ type: "drill", ...event.drill });
    session.print("", ...drillLines(event.drill, width), "");
  }

  add(drill: DrillReport): void {
    this.#drills.push(drill);
  }

  /** Without a drill, an earlier file stays. @param isWhole as in `DrillSeries` */
  async writeFiles(isWhole: boolean): Promise<void> {
    const { html, history } = this.#paths;
    if (this.#drills.length === 0) return;
    if (history) await writeOutput(history, this.#histories.join(""));
    if (!html) return;
    const series = { cluster: this.#cluster, drills: this.#drills, leftOut: this.#leftOut, isWhole };
    await (await import("./report-file.ts")).writeDrillReport(html, series);
    this.#session.print(`Wrote ${html}`);
  }
}
