/** The blocks of docs/recipes.md, so that the tests run what the page shows. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.js";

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
  const script = `node=$1 main=$2\nquorate() { "$node" "$main" "$@"; }\n${commands}`;
  return ["bash", "-eo", "pipefail", "-c", script, "recipe", process.execPath, join(project, "dist", "cli", "main.js")];
}
