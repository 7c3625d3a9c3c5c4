/**
 * Makes executables that need no Node: copies of the pinned Node, with the command line and its files in them (Node's
 * single executable applications). `node scripts/executable.mjs FOLDER` makes only the one for this machine.
 */
import { execFileSync } from "node:child_process";
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { licensesOf } from "./licenses.mjs";
import { buildIfStale, install, project } from "./ready.mjs";
import { releaseNode } from "./release-node.mjs";

/** Node looks for this text in itself, to learn whether it has a program in it. */
const sentinelFuse = "NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2";

/** What `packageText` reads (src/base/files/package-file.ts). */
const assetFiles = [
  "package.json",
  "schema/cluster.schema.json",
  "schema/kubernetes-protobuf.json",
  "docs/reference/errors.md",
];
const assetFolders = ["dist/shell", "dist/page"];

/**
 * Writes `quorate-VERSION-linux-ARCH` and the licenses of what it contains. dist must be up to date.
 * @returns {Promise<{ executable: string, licenses: string }>} their paths
 */
export async function makeExecutable(folder, arch = process.arch) {
  const node = releaseNode(arch);
  const { name, version } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
  const executable = join(folder, `${name}-${version}-linux-${arch}`);
  const licenses = `${executable}.licenses.txt`;
  mkdirSync(folder, { recursive: true });
  const work = mkdtempSync(join(folder, ".executable-"));
  try {
    const { bundleForExecutable } = await import("./bundle.mjs");
    const modules = await bundleForExecutable(work);
    const copy = join(work, name);
    copyFileSync(node, copy);
    chmodSync(copy, 0o755);
    const { inject } = await import("postject");
    await inject(copy, "NODE_SEA_BLOB", blobIn(work), { sentinelFuse });
    writeFileSync(licenses, licensesOf(modules, node));
    renameSync(copy, executable);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
  return { executable, licenses };
}

/** Each file below a folder, as its path from `root` and its absolute path. */
const filesBelow = (root, folder) =>
  readdirSync(join(root, folder), { recursive: true })
    .map((path) => [join(folder, path), join(root, folder, path)])
    .filter(([, path]) => statSync(path).isFile());

/** What Node makes of the bundled code in this folder, and of the files of the package. */
function blobIn(work) {
  const files = [
    ...assetFiles.map((path) => [path, join(project, path)]),
    ...assetFolders.flatMap((folder) => filesBelow(project, folder)),
  ];
  const config = {
    main: "main.js",
    output: "quorate.blob",
    disableExperimentalSEAWarning: true,
    assets: Object.fromEntries([...files, ...filesBelow(work, "code")]),
  };
  writeFileSync(join(work, "sea.json"), JSON.stringify(config));
  // Without a code cache or a snapshot, the result fits this version of Node on every architecture.
  execFileSync(releaseNode(), ["--experimental-sea-config", "sea.json"], { cwd: work, stdio: "pipe" });
  return readFileSync(join(work, config.output));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  install();
  buildIfStale();
  const { executable } = await makeExecutable(resolve(process.argv[2] ?? join(project, ".cache", "executable")));
  console.log(executable);
}
