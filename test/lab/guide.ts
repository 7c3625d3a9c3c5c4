/**
 * Follows a page of docs exactly, so that a test fails when the page is outdated. The fenced blocks of a
 * section are used in order: `diff` edits the cluster file, and `sh` has one quorate command per line. Other blocks are
 * ignored. The output must contain the section's lines of `guideOutput`. Commands that ask for confirmation get `--yes`.
 * Commands that only read may report findings by their exit code; all others must succeed.
 */
import { readFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { project } from "./folders.ts";
import { guideOutput } from "./guide-output.ts";
import type { Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

interface Section {
  readonly heading: string;
  readonly blocks: readonly { readonly kind: "diff" | "sh"; readonly text: string }[];
}

/** A command of the guide, without its comment. */
export interface Typed {
  readonly command: string;
  readonly ended: Ended;
}

export type GuideAction = <T>(act: () => Promise<T>) => Promise<T>;

const confirmedVerbs = ["up", "upgrade", "undo", "compact", "defrag", "recover-space", "rebuild", "adopt"];

/** Whether a command changes something, and so asks for confirmation. */
const needsConfirmation = ([verb = "", what = ""]: readonly string[]): boolean =>
  confirmedVerbs.includes(verb) || (verb === "certs" && ["renew", "revoke", "rotate-ca"].includes(what));

/** Exit codes with which commands that only read report findings. */
const findingCodes: Readonly<Record<string, number>> = { plan: 2, "hash-check": 3 };

/** Exit code of a change that succeeds partly. A section that expects this has an error code in its output. */
const partialSuccess = 3;

export class Guide {
  readonly #open: Section[];
  readonly name: string;

  /**
   * @param name of the guide's file, without its extension
   * @param chapter a heading of the second level: only the sections below it are followed
   */
  constructor(name: string, chapter?: string) {
    this.name = name;
    const page = readFileSync(join(project, "docs", `${name}.md`), "utf8");
    this.#open = sectionsOf(chapter === undefined ? page : chapterOf(page, chapter)).filter(
      ({ blocks }) => blocks.length > 0,
    );
  }

  /** Headings of the sections with commands or edits that have not been followed yet. */
  get left(): readonly string[] {
    return this.#open.map(({ heading }) => heading);
  }

  /**
   * Follows a section. Commands that change something must succeed, or succeed partly when its expected output has
   * an error code.
   * @param context is called with each command that changes something
   * @throws Error when there is no such section, an edit does not fit the file, or a command fails
   */
  async follow(operator: Operator, heading: string, context: GuideAction = (act) => act()): Promise<readonly Typed[]> {
    const index = this.#open.findIndex((section) => section.heading === heading);
    const [section] = index < 0 ? [] : this.#open.splice(index, 1);
    if (section === undefined) throw new Error(`${this.name}.md has no commands or edits (left) under "${heading}"`);
    const typed: Typed[] = [];
    const expected = guideOutput[heading] ?? [];
    const mayBePartial = expected.some((line) => /^E_[A-Z_]+$/.test(line));
    for (const { kind, text } of section.blocks) {
      if (kind === "diff") await writeFile(operator.file, edited(await readFile(operator.file, "utf8"), text));
      else for (const line of text.split("\n")) typed.push(await type(operator, line, context, mayBePartial));
    }
    findInOutput(expected, typed);
    return typed;
  }
}

/** @throws Error with the first line that is missing in the output */
function findInOutput(lines: readonly string[], typed: readonly Typed[]): void {
  const output = typed.map(({ ended }) => `${ended.stdout}\n${ended.stderr}`).join("\n");
  const missing = lines.find((line) => !output.includes(line));
  if (missing !== undefined) throw new Error(`missing in the output: "${missing}"\n${output}`);
}

async function type(operator: Operator, line: string, context: GuideAction, mayBePartial: boolean): Promise<Typed> {
  const command = line.replace(/\s+#.*$/, "").trim();
  const [program, ...args] = command.split(/\s+/);
  if (program !== "quorate") throw new Error(`a guide may run quorate only, not: ${line}`);
  const verb = args[0] ?? "";
  const changes = needsConfirmation(args);
  const run = (): Promise<Ended> => operator.quorate(changes ? [...args, "--yes"] : args);
  const ended = await (changes ? context(run) : run());
  const accepted = [0, findingCodes[verb], changes && mayBePartial ? partialSuccess : 0];
  if (!accepted.includes(ended.code)) throw new Error(`${command}: ${said(ended)}`);
  return { command, ended };
}

/** Applies a diff without line numbers. @throws Error unless its old lines are in the file exactly once */
export function edited(file: string, diff: string): string {
  const lines = diff.split("\n");
  const side = (sign: "-" | "+"): string =>
    lines
      .filter((line) => line.startsWith(sign) || line.startsWith(" "))
      .map((line) => `${line.slice(1)}\n`)
      .join("");
  const [before, after] = [side("-"), side("+")];
  const parts = `\n${file}`.split(`\n${before}`);
  if (parts.length !== 2)
    throw new Error(`the edit fits ${parts.length - 1} places of the file, not one:\n${diff}\n\n${file}`);
  return parts.join(`\n${after}`).slice(1);
}

function chapterOf(page: string, heading: string): string {
  const chapter = page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`));
  if (chapter === undefined) throw new Error(`the guide has no chapter "${heading}"`);
  return chapter;
}

function sectionsOf(page: string): Section[] {
  return page.split(/^###? /m).map((text) => ({
    heading: text.split("\n", 1)[0] ?? "",
    blocks: [...text.matchAll(/^```(diff|sh)\n(.*?)\n```$/gms)].map(([, kind, content = ""]) => ({
      kind: kind === "diff" ? kind : "sh",
      text: content,
    })),
  }));
}
