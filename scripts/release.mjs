/**
 * `npm run release`: builds, checks, packs, tests the tarball in an empty prefix, and leaves it in .cache/release with
 * the executables, the SBOM and their digests. It publishes nothing.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { changesOf } from "./changelog.mjs";
import { makeExecutable } from "./executable.mjs";
import { installPacked, pack, tryPacked } from "./packed.mjs";
import { emulatorFor } from "./qemu.mjs";
import { build, fail, install, project, run } from "./ready.mjs";
import { releaseArchitectures, releaseNodeVersion } from "./release-node.mjs";
import { sha256Of } from "./sha256.mjs";

const out = join(project, ".cache", "release");
const { name, version } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));

const changed = execFileSync("git", ["status", "--porcelain"], { cwd: project, encoding: "utf8" });
if (changed !== "") fail(`commit these changes before the release:\n${changed}`);
const changes = readFileSync(join(project, "CHANGELOG.md"), "utf8");
if (changesOf(changes, version) === undefined) fail(`CHANGELOG.md has no section for ${version}`);
if (process.platform !== "linux") fail("a release is made only on Linux");
const targets = releaseArchitectures.map((arch) => ({ arch, emulator: emulatorFor(arch) }));

rmSync(out, { recursive: true, force: true });
install();
build();
run("npm", ["run", "--silent", "check"]);
run("npm", ["run", "--silent", "lint"]);
const tarball = pack(out);
run(process.execPath, [join(project, "scripts", "check-package.mjs"), tarball]);
const command = installPacked(tarball, join(out, "prefix"));
const verbs = tryPacked([process.execPath], command, join(out, "trial"));
console.log(`the installed package: ${verbs.length} verbs start, and a plan is created`);

const files = [tarball];
for (const { arch, emulator } of targets) {
  const { executable, libatomic, licenses } = await makeExecutable(out, arch);
  // Both have the same JavaScript, and each start under QEMU takes seconds.
  const everyVerb = emulator.length === 0;
  const listed = tryPacked([...emulator, executable], undefined, join(out, "trial", arch), { everyVerb });
  const started = everyVerb ? `${listed.length} verbs start` : "it starts under QEMU";
  console.log(`the executable for ${arch}, with Node ${releaseNodeVersion}: ${started}, and a plan is created`);
  files.push(executable, libatomic, licenses);
}

// The SBOM contains only the runtime dependencies.
const sbom = execFileSync("npm", ["sbom", "--sbom-format", "cyclonedx", "--omit", "dev"], {
  cwd: project,
  encoding: "utf8",
  maxBuffer: 64 << 20,
});
const sbomFile = join(out, `${name}-${version}.cdx.json`);
writeFileSync(sbomFile, sbom);
for (const folder of ["prefix", "trial"]) rmSync(join(out, folder), { recursive: true, force: true });
const digests = [...files, sbomFile].map((file) => `${sha256Of(file)}  ${basename(file)}\n`);
writeFileSync(join(out, "SHA256SUMS"), digests.join(""));
console.log(`${digests.join("")}in ${out}`);
