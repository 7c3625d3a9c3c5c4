/**
 * Prepares a checkout: installs the dependencies, builds dist from the current sources and links `npx quorate`. Uses
 * only Node's own modules, so that it works before the dependencies are installed. Most other scripts call it first.
 */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  readlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const project = fileURLToPath(new URL("..", import.meta.url)).replace(/\/$/, "");

const at = (...path) => join(project, ...path);
const timeOf = (path) => (existsSync(path) ? statSync(path).mtimeMs : 0);

/** Prints why a script cannot go on, and exits. */
export function fail(why) {
  console.error(why);
  process.exit(1);
}

/** Runs a command in the checkout and prints its output. Exits when the command fails. */
export function run(command, args, options = {}) {
  const ended = spawnSync(command, args, { cwd: project, stdio: "inherit", ...options });
  if (ended.error) throw ended.error;
  if (ended.status !== 0) {
    options.onFailure?.();
    console.error(`${[command, ...args].join(" ")} ended with ${ended.status ?? ended.signal}`);
    process.exit(ended.status ?? 1);
  }
}

/** The newest modification time in a folder. Removing a file changes the time of its parent folder. */
function newestBelow(folder) {
  let newest = timeOf(folder);
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    newest = Math.max(newest, entry.isDirectory() ? newestBelow(path) : timeOf(path));
  }
  return newest;
}

/** Installs the locked versions of the dependencies, unless they are up to date. */
export function install() {
  if (timeOf(at("node_modules", ".package-lock.json")) >= timeOf(at("package-lock.json"))) return;
  run("npm", ["ci", "--no-audit", "--no-fund"]);
  const now = new Date();
  utimesSync(at("node_modules", ".package-lock.json"), now, now);
}

/** Compiles src to dist. When the build fails, the old dist is not changed. */
export function build() {
  const fresh = at(".cache", `dist-${process.pid}`);
  mkdirSync(at(".cache"), { recursive: true });
  const began = new Date();
  const compile = [at("node_modules", "typescript-7", "bin", "tsc"), "-p", "tsconfig.build.json", "--outDir", fresh];
  const onFailure = () => rmSync(fresh, { recursive: true, force: true });
  run(process.execPath, compile, { onFailure });
  bundleCommandLine(fresh, onFailure);
  bundlePage(fresh, onFailure);
  copyShellScripts(fresh);
  chmodSync(join(fresh, "cli", "main.js"), 0o755);
  // Set to the start of the build, so that sources that changed during the build are newer.
  utimesSync(join(fresh, "cli", "main.js"), began, began);
  const old = at(".cache", `dist-${process.pid}-old`);
  if (existsSync(at("dist"))) renameSync(at("dist"), old);
  renameSync(fresh, at("dist"));
  rmSync(old, { recursive: true, force: true });
}

/** Bundles each verb and the shared code, because loading hundreds of modules takes longer than most verbs do. */
function bundleCommandLine(dist, onFailure) {
  const folder = join(dist, "cli");
  rmSync(folder, { recursive: true });
  run(process.execPath, [at("scripts", "bundle.mjs"), folder], { onFailure });
}

/** The libraries that are bundled into the page. */
export const pageLibraries = ["preact", "uplot"];

/** The page of `quorate serve` and the script of doctor's report, with the files of src/serve/page/static. */
function bundlePage(dist, onFailure) {
  const source = at("src", "serve", "page");
  const page = join(dist, "page");
  rolldown(["--input", join(source, "main.tsx"), "--file", join(page, "page.js"), "--minify"], onFailure);
  rolldown(["--input", join(source, "report.ts"), "--file", join(page, "report.js"), "--minify"], onFailure);
  cpSync(join(source, "static"), page, { recursive: true });
  const styles = [at("node_modules", "uplot", "dist", "uPlot.min.css"), join(page, "page.css")];
  writeFileSync(join(page, "page.css"), styles.map((path) => readFileSync(path, "utf8")).join("\n"));
  for (const name of pageLibraries) cpSync(at("node_modules", name, "LICENSE"), join(page, `${name}.LICENSE`));
}

/** The scripts that run on hosts, as they are. src/adapters/host/script-files.ts reads them. */
function copyShellScripts(dist) {
  const scripts = readdirSync(at("src", "adapters"), { recursive: true }).filter((path) => path.endsWith(".sh"));
  for (const path of scripts) cpSync(at("src", "adapters", path), join(dist, "shell", path));
}

function rolldown(args, onFailure) {
  const program = at("node_modules", "rolldown", "bin", "cli.mjs");
  run(process.execPath, [program, ...args], { onFailure, stdio: ["ignore", "ignore", "inherit"] });
}

function isStale() {
  const sources = [
    newestBelow(at("src")),
    ...["package.json", "tsconfig.json", "tsconfig.build.json"].map((name) => timeOf(at(name))),
  ];
  return timeOf(at("dist", "cli", "main.js")) < Math.max(...sources);
}

export function buildIfStale() {
  if (isStale()) build();
}

/** Enables `npx quorate` in the checkout. npm links only the binaries of dependencies. */
function linkOwnBinary() {
  const link = at("node_modules", ".bin", "quorate");
  const target = "../../dist/cli/main.js";
  try {
    if (readlinkSync(link) === target) return;
    rmSync(link);
  } catch {
    // The link does not exist.
  }
  symlinkSync(target, link);
}

/** Installs, builds and links what is missing or out of date. */
export function ready() {
  install();
  buildIfStale();
  linkOwnBinary();
}

/** Runs quorate from this checkout in the terminal. @returns its exit code */
export function quorate(args, options = {}) {
  const ended = spawnSync(process.execPath, [at("dist", "cli", "main.js"), ...args], {
    cwd: project,
    stdio: "inherit",
    ...options,
  });
  if (ended.error) throw ended.error;
  return ended.status ?? 1;
}
