/** A further kind of supervisor must need no change outside of its folder, the table and the cluster file. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { supervisors } from "../../src/adapters/host/places/supervisors.ts";

const source = fileURLToPath(new URL("../../src/", import.meta.url));
const folder = "adapters/host/places/";
const kinds = Object.keys(supervisors);
const kind = `"(?:${kinds.join("|")})"`;

/**
 * A test of `service.kind`, or a test of any `kind` against the name of a supervisor. `supervisor.kind` is of another
 * type: what adopt and doctor have found on a host, where a static pod need not be one that quorate can run.
 */
const comparison = new RegExp(
  [
    String.raw`service\??\.kind\s*[!=]==`,
    String.raw`[!=]==\s*[\w.?]*service\??\.kind`,
    String.raw`(?:switch \(|includes\(|\[)[\w.?]*service\??\.kind`,
    String.raw`(?<!\bsupervisor\.)\bkind\s*[!=]==\s*${kind}`,
  ].join("|"),
);

it.each([
  'spec.service.kind === "systemd"',
  "usual !== question.service.kind",
  "switch (service.kind) {",
  "modes[spec.service.kind]",
  'unit?.kind !== "process"',
  'kind === "static-pod"',
])("recognizes %s as a comparison of the kind", (code) => {
  expect(code).toMatch(comparison);
});

it("finds no comparison of the kind outside of the supervisors' folder", () => {
  const paths = readdirSync(source, { recursive: true, encoding: "utf8" }).filter(
    (path) => /\.tsx?$/.test(path) && !path.startsWith(folder),
  );
  expect(paths.length).toBeGreaterThan(100);
  expect(paths.filter((path) => comparison.test(readFileSync(join(source, path), "utf8")))).toEqual([]);
});

it("has one folder for each kind", () => {
  const folders = readdirSync(join(source, folder), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(folders.map(({ name }) => name).sort()).toEqual(kinds.toSorted());
});
