import { expect, test } from "vitest";
import { readConnectionText } from "../../src/cluster-file/load-connection.ts";

const members = "members: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }";
const warningsOf = (text: string): string[] =>
  readConnectionText(`name: c\n${text}`, { file: "/srv/cluster.yaml" }).warnings.map(({ message }) => message);

test.each([
  `${members}\nbackup: { at: "02:00", zone: ZONE }`,
  `${members}\nmaintenance: { window: "02:00-04:00", zone: ZONE }`,
  'endpoints: ["http://127.0.0.1:1"]\nbackup: { at: "02:00", zone: ZONE }',
])("an abbreviated time zone gets a warning with its meaning: %s", (text) => {
  expect(warningsOf(text.replace("ZONE", "BST"))).toEqual([expect.stringContaining("BST is read as Asia/Dhaka")]);
  for (const zone of ["UTC", "Europe/London"]) expect(warningsOf(text.replace("ZONE", zone))).toEqual([]);
});
