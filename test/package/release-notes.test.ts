import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { changesOf } from "../../scripts/changelog.mjs";
import { versionOfQuorate } from "../../src/base/files/package-file.ts";
import { project } from "../lab/folders.ts";

const version = versionOfQuorate();
const changelog = "# Changelog\n\n## 1.1.0\n\n## 1.0.10\n\n### Fixed\n\n* ten\n\n## 1.0.1\n\n* one\n";

const textOf = (path: string): string => readFileSync(join(project, path), "utf8");
const notesFor = (tag: string) =>
  spawnSync(process.execPath, ["scripts/release-notes.mjs", tag], { cwd: project, encoding: "utf8" });

test.each([
  ["1.0.10", "### Fixed\n\n* ten"],
  ["1.0.1", "* one"],
  ["1.1.0", undefined],
  ["2.0.0", undefined],
])("the changes of %s are %j", (wanted, changes) => {
  expect(changesOf(changelog, wanted)).toBe(changes);
});

test("the tag of the package's version gets its whole section of the changelog", () => {
  const { status, stdout } = notesFor(`v${version}`);
  expect(status).toBe(0);
  expect(textOf("CHANGELOG.md")).toContain(`## ${version}\n\n${stdout}\n## `);
});

test("the tag of another version is refused", () => {
  const { status, stdout, stderr } = notesFor("v0.1.0");
  expect([status, stdout]).toEqual([1, ""]);
  expect(stderr).toContain(`needs the tag v${version}`);
});

test.each(["docs/install.md", "examples/kubernetes/backup-cronjob.yaml", "examples/kubernetes/defrag-cronjob.yaml"])(
  "%s names only the package's version",
  (path) => {
    expect(new Set(textOf(path).match(/(?<=quorate[-:])\d+\.\d+\.\d+/g))).toEqual(new Set([version]));
  },
);
