/**
 * Fetches the etcd versions for the tests into their cache, with the code of the built product. With --cfssl, also
 * fetches cfssl, from the distribution's package. Does not require root. For existing binaries, only checks that they
 * start. Exits with 1 and prints what is missing when a version could not be fetched. `--only VERSION` fetches that
 * version instead of the usual ones, and can be repeated. `--no-build` compiles none.
 */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  constants,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
} from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { testCache as cache } from "./test-cache.mjs";

const { values: options } = parseArgs({
  options: { cfssl: { type: "boolean" }, only: { type: "string", multiple: true }, "no-build": { type: "boolean" } },
});

const built = (file) => import(new URL(`../dist/adapters/release/${file}`, import.meta.url).href);

/** A version that cannot be downloaded is built from source, which requires Go and takes minutes. */
const versions = ["3.4.23", "3.5.16", "3.5.30", "3.5.35", "3.6.16", "3.7.3"];
/** Debian suites that contain these versions. */
const suites = ["bookworm", "trixie", "forky", "sid"];

/** Whether a program starts and prints what is expected. */
const prints = (program, argv, expected) => {
  const ended = spawnSync(program, argv, { encoding: "utf8" });
  return ended.status === 0 && `${ended.stdout}${ended.stderr}`.includes(expected);
};

/** Copies files to a folder, which is replaced atomically. */
function installFiles(files, folder) {
  mkdirSync(cache, { recursive: true });
  const fresh = mkdtempSync(join(cache, ".new-"));
  for (const [name, from] of files) copyFileSync(from, join(fresh, name), constants.COPYFILE_FICLONE);
  chmodSync(fresh, 0o755);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, ".."), { recursive: true });
  renameSync(fresh, folder);
}

/** Prints one line per 10 % of a transfer, because the output may not be a terminal. */
function progressPrinter() {
  let last = "";
  return (done, total, what) => {
    const line = total ? `${what}: ${Math.floor((done / total) * 10) * 10} %` : what;
    if (line !== last) console.log(`  ${line}`);
    last = line;
  };
}

async function fetchEtcd(version) {
  const folder = join(cache, "etcd", version);
  if (prints(join(folder, "etcd"), ["--version"], `etcd Version: ${version}`)) return undefined;
  const [{ openRelease }, { thisArch }] = [await built("open-release.js"), await built("arch.js")];
  const mirror = "https://github.com/etcd-io/etcd/releases/download";
  const sources = ["cache", "distribution", "official", ...(options["no-build"] === true ? [] : ["build"])];
  try {
    console.log(`etcd ${version}`);
    const release = await openRelease({ sources, given: undefined, mirror, suites }).fetch(
      version,
      thisArch(),
      progressPrinter(),
    );
    installFiles(
      release.binaries.map(({ name }) => [name, join(release.path, name)]),
      folder,
    );
    console.log(`  ${release.source}`);
    return undefined;
  } catch (error) {
    return `etcd ${version}: ${error.message}`;
  }
}

async function fetchCfssl() {
  const folder = join(cache, "cfssl");
  if (prints(join(folder, "cfssl"), ["version"], "Version:")) return undefined;
  const [{ cacheRoot }, { openApt }, { thisArch }] = [
    await built("../../base/files/cache-root.js"),
    await built("apt.js"),
    await built("arch.js"),
  ];
  mkdirSync(cache, { recursive: true });
  const work = mkdtempSync(join(cache, ".cfssl-"));
  try {
    console.log("cfssl");
    const apt = await openApt({ root: cacheRoot(process.env), suites, environment: process.env }, thisArch());
    await apt.download(["golang-cfssl"], work);
    const [deb] = readdirSync(work);
    must("dpkg-deb", ["-x", deb, "unpacked"], work);
    const bin = join(work, "unpacked", "usr", "bin");
    installFiles(
      readdirSync(bin).map((name) => [name, join(bin, name)]),
      folder,
    );
    console.log(`  ${deb}`);
    return undefined;
  } catch (error) {
    return `cfssl: ${error.message}`;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function must(program, argv, cwd) {
  const ended = spawnSync(program, argv, { cwd, encoding: "utf8" });
  if (ended.status !== 0) throw new Error(`${program} failed: ${ended.error?.message ?? ended.stderr.trim()}`);
}

if (!existsSync(new URL("../dist/adapters/release/open-release.js", import.meta.url))) {
  console.error("build the project first: npm run build");
  process.exit(1);
}
const lacking = [];
for (const one of options.only ?? versions) lacking.push(await fetchEtcd(one));
if (options.cfssl === true) lacking.push(await fetchCfssl());
const found = lacking.filter((one) => one !== undefined);
for (const text of found) console.error(`lacking: ${text}`);
if (found.length > 0) {
  console.error(
    "One of these is required: apt with a network, access to the official release site, or Go with a module proxy.",
  );
  console.error("Or set QUORATE_TEST_ETCD to a folder that contains VERSION/etcd.");
  process.exitCode = 1;
}
