/**
 * Checks the board against Grafana's schema, which Grafana publishes as TypeScript types.
 * @module-tag slow
 */
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, test } from "vitest";
import { grafanaBoard } from "../../src/jobs/export/formats/grafana/board.ts";

/** The schema leaves the options of a panel to its kind, and has enums where JSON has their values. */
const types = `
import type { Dashboard, Panel } from "@grafana/schema";
import type { Options } from "@grafana/schema/dist/esm/raw/composable/stat/panelcfg/x/StatPanelCfg_types.gen";
type Json<T> = T extends string ? \`\${T}\` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;
type Known = Omit<Panel, "type" | "options"> & ({ type: "stat"; options: Partial<Options> } | { type: "timeseries" });
type Board = Json<Omit<Dashboard, "panels"> & { panels: Known[] }>;`;

function violations(json: string): string[] {
  const file = fileURLToPath(new URL("board.ts", import.meta.url));
  const options = { strict: true, types: [], lib: ["lib.es5.d.ts"], module: ts.ModuleKind.Preserve };
  const host = ts.createCompilerHost(options);
  host.readFile = (path) => (path === file ? `${types}\nconst board: Board = ${json};` : ts.sys.readFile(path));
  const program = ts.createProgram([file], options, host);
  const found = program.getSemanticDiagnostics(program.getSourceFile(file));
  return found.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, " "));
}

const board = JSON.stringify(grafanaBoard(""));

test("the board fits Grafana's schema", () => expect(violations(board)).toEqual([]));

test.each([
  ['"gridPos"', '"gridPosition"'],
  ['"textMode":"name"', '"textMode":"title"'],
  ['"type":"query"', '"type":"question"'],
  ['"noValue"', '"novalue"'],
])("it would not with %s changed to %s", (from, to) => expect(violations(board.replace(from, to))).not.toEqual([]));
