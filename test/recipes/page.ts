/** The blocks of docs/recipes.md, so that the tests run what the page shows. */
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { project } from "../lab/folders.ts";

const page = readFileSync(join(project, "docs", "recipes.md"), "utf8");

export function blockOf(heading: string, language: string, index = 0): string {
  const section = page.split(/^###? /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const block = [...section.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\`$`, "gms"))][index]?.[1];
  if (block === undefined) throw new Error(`recipes.md has no block of ${language} under "${heading}"`);
  return block;
}

/** A script that stops at its first failure, and consents where a person would be asked. */
export function scriptOf(heading: string, index = 0): string[] {
  const commands = blockOf(heading, "sh", index).replaceAll(/^quorate (up(?! --plan)|certs revoke)/gm, "$& --yes");
  const bin = mkdtempSync(join(tmpdir(), "quorate-bin-"));
  onTestFinished(() => rmSync(bin, { recursive: true, force: true }));
  symlinkSync(join(project, "dist", "cli", "main.js"), join(bin, "quorate"));
  return ["bash", "-eo", "pipefail", "-c", `PATH=$1:$PATH\n${commands}`, "recipe", bin];
}
