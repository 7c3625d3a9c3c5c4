/** `node scripts/release-notes.mjs TAG`: checks that the tag names the package's version, and prints its changes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { changesOf } from "./changelog.mjs";
import { fail, project } from "./ready.mjs";

const { version } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
const tag = process.argv[2] ?? "missing";
if (tag !== `v${version}`) fail(`the tag is ${tag}, but the version in package.json needs the tag v${version}`);
const changes = changesOf(readFileSync(join(project, "CHANGELOG.md"), "utf8"), version);
if (changes === undefined) fail(`CHANGELOG.md has no section for ${version}`);
console.log(changes);
