/**
 * Bundles the command line, for the package and for the executable. `node scripts/bundle.mjs FOLDER` writes that of the
 * package. The result is CommonJS, since only that can be loaded with V8's compiled code on every Node.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { project } from "./ready.mjs";

const source = (path) => join(project, "src", path);
const usual = { cwd: project, platform: "node" };
const commonJs = { format: "cjs", strict: true, comments: { legal: true, annotation: false, jsdoc: false } };

const textLibraries = source("render/text-libraries.ts");
/** The launcher resolves this name. It must differ from that by which the source imports the module. */
const textLibrariesFile = "./text-libraries.cjs";

const replacing = (path, text) => ({ name: "replace", load: (id) => (id === path ? text : null) });

/** In an ordinary chunk, the regular expressions of these two libraries would be parsed at every start. */
const bundleTextLibraries = (dir) =>
  build({
    ...usual,
    input: textLibraries,
    plugins: [
      replacing(
        textLibraries,
        `export { default as stringWidth } from "string-width"; export { default as wrapAnsi } from "wrap-ansi";`,
      ),
    ],
    output: { ...commonJs, file: join(dir, textLibrariesFile) },
  });

/** Each loaded file costs time, so what every command needs is in one, and what most need for a cluster in another. */
const groups = [
  { name: "start", test: /\/cli\/program\.ts$/, priority: 1 },
  { name: "cluster", test: /\/cli\/world\.ts$/ },
];

const bundleCode = (dir, external) =>
  build({
    ...usual,
    input: source("cli/main.ts"),
    external: [textLibrariesFile, ...external],
    makeAbsoluteExternalsRelative: false,
    plugins: [replacing(textLibraries, `export const loadTextLibraries = () => require("${textLibrariesFile}");`)],
    output: { ...commonJs, dir, dynamicImportInCjs: false, codeSplitting: { groups } },
  });

/** In CommonJS, a file of such a circle would use what another has not exported yet, and only in some commands. */
function refuseCircles({ output }) {
  const left = new Map(output.map(({ fileName, imports = [] }) => [fileName, imports]));
  while (left.size > 0) {
    const free = [...left].filter(([, imports]) => !imports.some((name) => left.has(name)));
    if (free.length === 0) throw new Error(`some of these files require each other: ${[...left.keys()].join(" ")}`);
    for (const [name] of free) left.delete(name);
  }
}

/**
 * Writes the launcher as `main.js`, and the files that it loads into `code`.
 * @param {RegExp[]} external the packages that are left to Node's `require`
 * @returns {Promise<string[]>} the paths of the bundled modules
 */
export async function bundleCommandLine(folder, external = []) {
  const code = join(folder, "code");
  const bundles = await Promise.all([
    build({ ...usual, input: source("cli/launcher/main.ts"), output: { ...commonJs, file: join(folder, "main.js") } }),
    bundleCode(code, external),
    bundleTextLibraries(code),
  ]);
  bundles.forEach(refuseCircles);
  writeFileSync(join(folder, "package.json"), `${JSON.stringify({ type: "commonjs" })}\n`);
  return bundles.flatMap(({ output }) => output.flatMap((file) => file.moduleIds ?? []));
}

// Only vaults in S3 need the AWS SDK. It stays a dependency, so that it can be updated and finds its own plug-ins.
if (process.argv[1] === fileURLToPath(import.meta.url)) await bundleCommandLine(process.argv[2], [/^@aws-sdk\//]);
