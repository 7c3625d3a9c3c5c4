/**
 * `npm run release`: builds, checks, packs, tests the tarball in an empty prefix, and leaves it in .cache/release with
 * the executable, the SBOM and their digests. It publishes nothing.
 */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { executableLacks, makeExecutable } from "./executable.mjs";
import { installPacked, pack, tryPacked } from "./packed.mjs";
import { build, install, project, run } from "./ready.mjs";

const out = join(project, ".cache", "release");
const { name, version } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
const fail = (why) => {
  console.error(why);
  process.exit(1);
};

const changed = execFileSync("git", ["status", "--porcelain"], { cwd: project, encoding: "utf8" });
if (changed !== "") fail(`commit these changes before the release:\n${changed}`);
const changes = readFileSync(join(project, "CHANGELOG.md"), "utf8");
if (!changes.includes(`## ${version}`)) fail(`CHANGELOG.md has no section for ${version}`);
const lacks = executableLacks();
if (lacks !== undefined) fail(lacks);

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
const { executable, licenses } = await makeExecutable(out);
const started = tryPacked([executable], undefined, join(out, "trial", "executable"));
console.log(`the executable, with Node ${process.version}: ${started.length} verbs start, and a plan is created`);

// The SBOM contains only the runtime dependencies.
const sbom = execFileSync("npm", ["sbom", "--sbom-format", "cyclonedx", "--omit", "dev"], {
  cwd: project,
  encoding: "utf8",
  maxBuffer: 64 << 20,
});
writeFileSync(join(out, `${name}-${version}.cdx.json`), sbom);
for (const folder of ["prefix", "trial"]) rmSync(join(out, folder), { recursive: true, force: true });
const files = [tarball, executable, licenses, join(out, `${name}-${version}.cdx.json`)];
const digests = files.map(
  (file) => `${createHash("sha256").update(readFileSync(file)).digest("hex")}  ${basename(file)}\n`,
);
writeFileSync(join(out, "SHA256SUMS"), digests.join(""));
console.log(`${digests.join("")}in ${out}`);
