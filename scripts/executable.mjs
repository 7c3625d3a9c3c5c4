/**
 * Makes executables that need no Node: copies of the pinned Node, with the command line and its files in them (Node's
 * single executable applications). `node scripts/executable.mjs FOLDER` makes only the one for this machine.
 */
import { execFileSync } from "node:child_process";
import { chmodSync, copyFileSync, mkdirSync, mkdtempDisposableSync, readdirSync, readFileSync } from "node:fs";
import { renameSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { missingPackages, needPackages } from "./apt.mjs";
import { libatomicFor, lookBesideItself } from "./libatomic.mjs";
import { licensesOf } from "./licenses.mjs";
import { buildIfStale, install, project } from "./ready.mjs";
import { releaseNode } from "./release-node.mjs";

/** What `packageText` reads (src/base/files/package-file.ts). */
const assetFiles = [
  "package.json",
  "schema/cluster.schema.json",
  "schema/kubernetes-protobuf.json",
  "docs/reference/errors.md",
];
const assetFolders = ["dist/shell", "dist/page"];

/** Fetches and installs what the executable for this architecture is made of. */
export function partsOfExecutable(arch = process.arch) {
  needPackages(missingPackages({ patchelf: "patchelf" }));
  return { node: releaseNode(arch), libatomic: libatomicFor(arch) };
}

/**
 * Writes `quorate-VERSION-linux-ARCH`, its libatomic, and the licenses of both. dist must be up to date.
 * @returns {Promise<{ executable: string, libatomic: string, licenses: string }>} their paths
 */
export async function makeExecutable(folder, arch = process.arch) {
  const parts = partsOfExecutable(arch);
  const { name, version } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
  const executable = join(folder, `${name}-${version}-linux-${arch}`);
  const libatomic = `${executable}.libatomic.so.1`;
  const licenses = `${executable}.licenses.txt`;
  mkdirSync(folder, { recursive: true });
  using work = mkdtempDisposableSync(join(folder, ".executable-"));
  const { bundleForExecutable } = await import("./bundle.mjs");
  const modules = await bundleForExecutable(work.path);
  const node = join(work.path, "node");
  copyFileSync(parts.node, node);
  lookBesideItself(node, arch);
  const built = buildIn(work.path, node);
  chmodSync(built, 0o755);
  copyFileSync(parts.libatomic.path, libatomic);
  writeFileSync(licenses, licensesOf(modules, parts));
  renameSync(built, executable);
  return { executable, libatomic, licenses };
}

/** Each file below a folder, as its path from `root` and its absolute path. */
const filesBelow = (root, folder) =>
  readdirSync(join(root, folder), { recursive: true })
    .map((path) => [join(folder, path), join(root, folder, path)])
    .filter(([, path]) => statSync(path).isFile());

/** @returns the path of a copy of `node` with the bundled code in this folder, and the files of the package */
function buildIn(work, node) {
  const files = [
    ...assetFiles.map((path) => [path, join(project, path)]),
    ...assetFolders.flatMap((folder) => filesBelow(project, folder)),
  ];
  const config = {
    main: "main.js",
    executable: node,
    output: "quorate",
    disableExperimentalSEAWarning: true,
    assets: Object.fromEntries([...files, ...filesBelow(work, "code")]),
  };
  writeFileSync(join(work, "sea.json"), JSON.stringify(config));
  // Without a code cache or a snapshot, the result fits this version of Node on every architecture.
  execFileSync(releaseNode(), ["--build-sea", "sea.json"], { cwd: work, stdio: "pipe" });
  return join(work, config.output);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  install();
  buildIfStale();
  const { executable } = await makeExecutable(resolve(process.argv[2] ?? join(project, ".cache", "executable")));
  console.log(executable);
}
