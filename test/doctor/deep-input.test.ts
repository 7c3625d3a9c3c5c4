/**
 * JSON and YAML of others may be nested more deeply than the stack allows.
 * @module-tag slow
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { jsonIn } from "../../src/base/files/json.ts";
import { firstYamlIn, yamlIn } from "../../src/base/files/yaml.ts";
import { readDocument } from "../../src/cluster-file/text/document.ts";
import { fieldsOf } from "../../src/data/coordination/patroni.ts";
import { parseJson } from "../../src/data/kubernetes/json.ts";
import { traceStart } from "../../src/engine/observe/shell/trace.ts";
import { readBundle } from "../../src/jobs/doctor/bundle.ts";
import { answerTo, jsonLine } from "./logs/reading.ts";

const nested = (levels: number): string => `${'{"a":['.repeat(levels / 2)}${"]}".repeat(levels / 2)}`;
const deep = nested(10_000);

test("500 levels of JSON are read, and more are not", () => {
  expect(JSON.stringify(jsonIn(nested(500)))).toBe(nested(500));
  expect(jsonIn(nested(502))).toBeUndefined();
});

test("a manifest, an object of Kubernetes and a key of Patroni are unreadable", () => {
  expect([yamlIn(deep), firstYamlIn(deep), fieldsOf(deep)]).toEqual([undefined, undefined, {}]);
  expect(() => parseJson(deep)).toThrow(SyntaxError);
});

test("a bundle is refused, also for a field that is not known", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-deep-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, "case.json");
  const evidence = `{"at":1,"access":{"kind":"files","flags":""},"sources":[],"members":[],"later":${deep}}`;
  writeFileSync(path, `{"format":1,"kind":"bundle of doctor","evidence":${evidence}}`);
  await expect(readBundle(path)).rejects.toMatchObject({ code: "E_BUNDLE" });
});

test("a line of a log is read as far as it goes", async () => {
  const line = jsonLine(0, "warn", "slow fdatasync", { took: "8s" }).replace(/\}$/, `,"later":${deep}}`);
  expect((await answerTo(line)).findings[0]?.id).toBe("slow-disk");
});

test.each(["- ", "? "])("blocks of '%s' with a line after them are an error of YAML at their line", (indicator) => {
  const text = `name: a\nmembers:\n  ${indicator.repeat(10_000)}a\nversion: 3\n`;
  expect(readDocument(text, "cluster.yaml")).toMatchObject([{ code: "E_YAML", details: { line: 3 } }]);
  expect([yamlIn(text), firstYamlIn(text)]).toEqual([undefined, undefined]);
});

test.each([
  ["( ", " )"],
  ["{ ", "; }"],
  ["echo $(", ")"],
  ["if true; then ", "; fi"],
])("a start script of '%s' is beyond the limits", (open, close) => {
  const script = `${open.repeat(10_000)}true${close.repeat(10_000)}`;
  expect(traceStart({ arguments: ["sh", "-c", script], environment: {} }).isCut).toBe(true);
});
