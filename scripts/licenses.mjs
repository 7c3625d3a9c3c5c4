/** The licenses of everything in the executable, which must go wherever it goes. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pageLibraries, project } from "./ready.mjs";
import { releaseNodeVersion } from "./release-node.mjs";

const section = (title, text) => `===== ${title} =====\n\n${text.trim()}\n`;
const textOf = (...path) => readFileSync(join(...path), "utf8");

/** @param modules the paths of the bundled modules @param parts from `partsOfExecutable` */
export function licensesOf(modules, { node, libatomic }) {
  const bundled = modules.flatMap((path) => /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []);
  // The page is bundled on its own.
  const ofPage = pageLibraries.map((name) => join(project, "node_modules", name));
  const folders = [...new Set([...bundled, ...ofPage])].sort((a, b) => (a < b ? -1 : 1));
  return [
    section("quorate", `${textOf(project, "NOTICE")}\n${textOf(project, "LICENSE")}`),
    section(`Node.js v${releaseNodeVersion}`, textOf(dirname(node), "..", "LICENSE")),
    section(
      "libatomic (GPL-3.0-or-later WITH GCC-exception-3.1)",
      `libatomic.so.1 is unchanged. Its source is the distribution's source package ${libatomic.source}.\n\n${libatomic.license}`,
    ),
    ...folders.map(packageSection),
  ].join("\n");
}

function packageSection(folder) {
  const { name, version, license } = JSON.parse(textOf(folder, "package.json"));
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copyright)/i.test(file));
  const texts = files.map((file) => textOf(folder, file));
  return section(`${name} ${version} (${license})`, texts.join("\n") || "The package has no file with its license.");
}
