/** The licenses of everything in the executable, which must go wherever it goes. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pageLibraries, project } from "./ready.mjs";

const section = (title, text) => `===== ${title} =====\n\n${text.trim()}\n`;
const textOf = (...path) => readFileSync(join(...path), "utf8");

/** @param modules the paths of the bundled modules @throws Error when Node's license is not beside it */
export function licensesOf(modules) {
  const bundled = modules.flatMap((path) => /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []);
  // The page is bundled on its own.
  const ofPage = pageLibraries.map((name) => join(project, "node_modules", name));
  const folders = [...new Set([...bundled, ...ofPage])].sort((a, b) => (a < b ? -1 : 1));
  return [
    section("quorate", `${textOf(project, "NOTICE")}\n${textOf(project, "LICENSE")}`),
    section(`Node.js ${process.version}`, nodeLicense()),
    ...folders.map(packageSection),
  ].join("\n");
}

function nodeLicense() {
  const prefix = dirname(dirname(process.execPath));
  const places = [join(prefix, "LICENSE"), join(prefix, "share", "doc", "nodejs", "LICENSE")];
  const found = places.find((path) => existsSync(path));
  if (found === undefined) throw new Error(`Node's license is in none of ${places.join(", ")}`);
  return textOf(found);
}

function packageSection(folder) {
  const { name, version, license } = JSON.parse(textOf(folder, "package.json"));
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copyright)/i.test(file));
  const texts = files.map((file) => textOf(folder, file));
  return section(`${name} ${version} (${license})`, texts.join("\n") || "The package has no file with its license.");
}
