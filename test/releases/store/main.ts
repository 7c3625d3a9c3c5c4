/** `npm run store-release -- COMMIT [PART…]`: builds a release, and lets it write each part in namespaces of its own. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { parts as everyPart, partsOf, type Part } from "../archive.ts";
import { bundleRelease } from "../bundle-release.ts";
import { buildReleases, checkout, isFrom, releasedCommits, releases } from "../releases.ts";

const [commit = "", ...chosen] = process.argv.slice(2);
const index = releasedCommits.findIndex((one) => commit.length >= 7 && one.startsWith(commit));
const release = releases[index];
if (release === undefined) fail(`COMMIT must be one of releases.ts: ${releases.map(({ name }) => name).join(", ")}`);
const parts: readonly string[] = partsOf(release);
if (chosen.some((part) => !parts.includes(part))) fail(`PART must be one of ${parts.join(", ")}`);

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

/** Hides the names of this machine. With another boot ID, every later opening is like one after a reboot. */
const neutral = `set -e
PATH="$PATH:/usr/sbin:/sbin" ip link set lo up
hostname operator
ids=$(mktemp -d)
echo 0123456789abcdef0123456789abcdef >"$ids/machine"
echo 01234567-89ab-cdef-0123-456789abcdef >"$ids/boot"
[ ! -e /etc/machine-id ] || mount --bind "$ids/machine" /etc/machine-id
mount --bind "$ids/boot" /proc/sys/kernel/random/boot_id
trap 'rm -r "$ids"' EXIT
"$@"`;

/** A lab makes its own namespaces, and its hosts have their own IDs. */
function namespacesFor(part: Part): string[] {
  if ("inLab" in everyPart[part]) return ["--uts", "sh", "-c", 'hostname operator && exec "$@"'];
  const asRoot = process.getuid?.() === 0 ? [] : ["--map-root-user"];
  return [...asRoot, "--net", "--pid", "--uts", "--mount-proc", "--kill-child", "sh", "-c", neutral];
}

process.env["NODE_COMPILE_CACHE"] = join(checkout, ".cache", "node");
await buildReleases([releasedCommits[index]!]);
// The modules of the first releases do not survive bundling.
if (isFrom("1b0bec2", release)) await bundleRelease(release.folder);
for (const part of chosen.length > 0 ? chosen : parts) {
  console.log(`${release.name} ${part}`);
  const program = [process.execPath, join(import.meta.dirname, "write-part.ts"), release.name, part];
  const { status } = spawnSync("unshare", [...namespacesFor(part as Part), "sh", ...program], { stdio: "inherit" });
  if (status !== 0) process.exitCode = 1;
}
