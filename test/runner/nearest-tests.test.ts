import { expect, test } from "vitest";
import { nearestTests } from "./nearest-tests.ts";

const modules = new Map([
  ["src/rule.ts", 'import { plan } from "./plan.ts";\nread("scripts/probe.sh");'],
  ["src/plan.ts", 'import { rule } from "./rule.ts";'],
  ["src/main.ts", 'import { plan } from "./plan.ts";\nawait import("./view.tsx");'],
  ["src/view.tsx", ""],
  ["src/unused.ts", ""],
  ["test/plan.test.ts", 'import { plan } from "../src/plan.ts";'],
  ["test/main.test.ts", 'import { main } from "../src/main.ts";\nimport type { Rule } from "../src/rule.ts";'],
  ["test/rule.e2e.test.ts", 'import { rule } from "../src/rule.ts";'],
  ["test/repo/links.test.ts", ""],
]);

test.each([
  ["test/main.test.ts", ["test/main.test.ts"]],
  ["src/plan.ts", ["test/plan.test.ts"]],
  ["src/rule.ts", ["test/plan.test.ts"]],
  ["src/scripts/probe.sh", ["test/plan.test.ts"]],
  ["src/view.tsx", ["test/main.test.ts"]],
  ["docs/page.md", ["test/repo/links.test.ts"]],
  ["src/unused.ts", []],
  ["test/deleted.test.ts", []],
])("a change of %s runs %j", (changed, tests) => {
  expect(nearestTests([changed], modules)).toEqual(tests);
});
