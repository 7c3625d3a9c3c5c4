/**
 * Bundles the command line, for the package and for the executable. `node scripts/bundle.mjs FOLDER` writes that of the
 * package. The result is CommonJS, which an executable needs.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { project } from "./ready.mjs";

const source = (path) => join(project, "src", path);
const usual = { cwd: project, platform: "node" };
const commonJs = {
  format: "cjs",
  strict: true,
  dynamicImportInCjs: false,
  comments: { legal: true, annotation: false, jsdoc: false },
};

/**
 * Each loaded file costs time, so what every command needs is in one, and what most need for a cluster in another. What
 * turns on Node's cache comes before them, and a command that only prints text needs nothing of a cluster.
 */
const groups = [
  { name: "compile-cache", test: /\/cli\/compile-cache\.ts$/, priority: 3 },
  { name: "start", test: /\/cli\/program\.ts$/, priority: 2 },
  { name: "text", test: /\/render\/wrap\.ts$/, priority: 1 },
  { name: "cluster", test: /\/cli\/world\.ts$/ },
];

/** In CommonJS, a file of such a circle would use what another has not exported yet, and only in some commands. */
function refuseCircles({ output }) {
  const left = new Map(output.map(({ fileName, imports = [] }) => [fileName, imports]));
  while (left.size > 0) {
    const free = [...left].filter(([, imports]) => !imports.some((name) => left.has(name)));
    if (free.length === 0) throw new Error(`some of these files require each other: ${[...left.keys()].join(" ")}`);
    for (const [name] of free) left.delete(name);
  }
}

async function bundleCode(dir, chunkFolder, external) {
  const output = { ...commonJs, dir, chunkFileNames: `${chunkFolder}[name]-[hash].js`, codeSplitting: { groups } };
  const bundle = await build({ ...usual, input: source("cli/main.ts"), external, output });
  refuseCircles(bundle);
  return bundle.output.flatMap(({ moduleIds = [] }) => moduleIds);
}

/**
 * Writes the executable's script as `main.js`, and the files that it loads into `code`.
 * @returns {Promise<string[]>} the paths of the bundled modules
 */
export async function bundleForExecutable(folder) {
  await build({ ...usual, input: source("cli/executable.ts"), output: { ...commonJs, file: join(folder, "main.js") } });
  return bundleCode(join(folder, "code"), "", []);
}

/** Writes `main.js`, and into `code` the files that it requires when a command needs them. */
async function bundleForPackage(folder) {
  // Only vaults in S3 need the AWS SDK. It stays a dependency, so that it can be updated and finds its own plug-ins.
  await bundleCode(folder, "code/", [/^@aws-sdk\//]);
  writeFileSync(join(folder, "package.json"), `${JSON.stringify({ type: "commonjs" })}\n`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await bundleForPackage(process.argv[2]);
