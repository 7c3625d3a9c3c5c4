/**
 * Checks the files that are generated from the schema. To update them, run
 * `npx vitest run --project unit test/cluster-file/generated.test.ts -u`.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import * as z from "zod";
import { forEditors } from "./editor-schema.ts";
import type { JsonSchema } from "./json-schema.ts";
import { clusterFileSchema } from "../../src/cluster-file/shape/schema.ts";
import { clusterFileReference } from "./reference-page.ts";

const { $schema, ...rest } = z.toJSONSchema(clusterFileSchema, { io: "input" });
const shape = JSON.parse(JSON.stringify({ $schema, ...rest })) as JsonSchema;
const schema = JSON.stringify(forEditors(shape), null, 2);

test("the JSON Schema for editors is current", () =>
  expect(`${schema}\n`).toMatchFileSnapshot("../../schema/cluster.schema.json"));

test("the reference page of the cluster file is current", () => {
  const example = readFileSync(new URL("../../examples/five-behind-a-jump-host.yaml", import.meta.url), "utf8");
  return expect(clusterFileReference(shape, example)).toMatchFileSnapshot("../../docs/reference/cluster-file.md");
});
