/**
 * Variables, exit codes, error codes, JSON keys, routes, metrics and kinds of records of each release are still there.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { recordedProjects } from "../../src/adapters/records/project-records.ts";
import { recordFormats } from "../../src/base/files/record-format.ts";
import { exit } from "../../src/cli/session.ts";
import * as kinds from "../../src/cluster-file/clients/every-kind.ts";
import * as load from "../../src/cluster-file/load.ts";
import { explain } from "../../src/index.ts";
import { appOf } from "../../src/serve/web/app.ts";
import { outputSchema } from "../cli/output.ts";
import { isCurrent, schemaPaths } from "./json-keys.ts";
import { all, expectKept } from "./kept.ts";
import { checkout } from "./releases.ts";
import * as samples from "./samples.ts";
import { testsOf } from "./writers.ts";

const ofPrograms = testsOf("interface", { tags: ["promise/programs"] });
const ofRecords = testsOf("interface", { tags: ["promise/stored-data"] });
const read = (folder: string, path: string) => readFileSync(join(folder, path), "utf8");

ofPrograms("built", "its variables, exit codes, error codes and fields are kept", {}, (release) => {
  const variablesOf = (root: string) => all(read(root, "docs/reference/cli.md"), /`(QUORATE_\w+)`/g);
  expectKept(variablesOf(release.folder), variablesOf(checkout));
  expect(exit).toMatchObject(release.parsed<object>("exit-codes.json"));

  const unreported = ["E_ADOPT_DROP_INS", "E_DATA_MOUNT"];
  const documented = all(release.read("docs/reference/errors.md"), /^## (E_\w+)/gm);
  const codes = documented.filter((code) => !unreported.includes(code));
  expect(codes.length).toBeGreaterThan(50);
  expect(codes.map((code) => explain(code).code)).toEqual(codes);

  const fieldsOf = (root: string) => schemaPaths(JSON.parse(read(root, "schema/cluster.schema.json")));
  expectKept(fieldsOf(release.folder), fieldsOf(checkout));
});

// The first release has neither a schema of its output nor `serve`.
ofPrograms("built", "its JSON keys, routes, metrics and labels are kept", { from: "dc419e5" }, (release) => {
  expectKept(schemaPaths(release.parsed("schema/output.schema.json")).filter(isCurrent), schemaPaths(outputSchema()));

  const routes = release.parsed<string[]>("routes.json");
  expect(routes).toContain("POST /api/sign-in");
  expectKept(
    routes,
    appOf({ config: { names: [] } } as never).routes.map(({ method, path }) => `${method} ${path}`),
  );

  const metricsOf = (root: string) =>
    [...read(root, "docs/reference/metrics.md").matchAll(/^\| `(\w+)` \|([^|]*)\|/gm)].flatMap(([, name, labels]) => [
      name!,
      ...all(labels!, /(\w+)/g).map((label) => `${name}{${label}}`),
    ]);
  expectKept(metricsOf(release.folder), metricsOf(checkout));
});

ofRecords("built", "no kind of its records is dropped, and no format is lowered", { from: "1b0bec2" }, (release) => {
  const today: Readonly<Record<string, number>> = recordFormats;
  const formats = Object.entries(release.parsed<Record<string, number>>("formats.json"));
  expect(formats.map(([kind]) => kind)).toContain("replacements.json");
  expect(formats.filter(([kind, format]) => (today[kind] ?? 0) < format)).toEqual([]);
});

ofRecords("built", "its notes.json is read whole", { from: "dccb3b4" }, async (release) => {
  expect(await openLedger(release.at("records")).scriptNotes()).toEqual(samples.notes);
});

ofRecords("built", "its clients.json is read whole", { from: "f9c5b45" }, async (release) => {
  expect(release.parsed("records/clients.json")).toEqual(samples.clients.map((client) => ({ format: 1, ...client })));
  expect(await openLedger(release.at("records")).clients()).toEqual(samples.clients);
});

ofRecords(
  "built",
  "its listed clients keep their names and files, so none restarts",
  { from: "f9c5b45" },
  (release) => {
    const delivered = release.parsed<object[]>("delivered.json");
    expect(delivered).toHaveLength(3);
    expect(samples.deliveredBy(load, kinds)).toMatchObject(delivered);
  },
);

ofRecords("built", "its record of a Compose project is read whole", { from: "3c503d9" }, async (release) => {
  expect(await recordedProjects(release.at("clusters"))).toEqual(new Map([["shop", samples.project]]));
});
