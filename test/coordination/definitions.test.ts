import { expect, test } from "vitest";
import {
  judgeDefinitions,
  type DefinitionValue,
  type DefinitionValues,
} from "../../src/data/coordination/definitions.ts";
import { whyBroken } from "../../src/data/coordination/present-definitions.ts";
import type { DataIdentity } from "../../src/data/lineage/identity.ts";
import { coordinationLines } from "../../src/render/coordination-text.ts";

const valueOf = (settings: object, createRevision: bigint, modRevision: bigint): DefinitionValue => ({
  value: Buffer.from(JSON.stringify(settings)),
  createRevision,
  modRevision,
});

const old = valueOf({ standby_cluster: { host: "a" }, postgresql: { parameters: { secret: "one" } } }, 3n, 5n);
const promoted = valueOf({ postgresql: { parameters: { secret: "two" } } }, 3n, 12n);
const configWith = (present: DefinitionValues["present"]): DefinitionValues[] => [
  { key: "/pg/config", api: "v3", role: "config", old, present },
];

function planOf(present: DefinitionValues["present"]): string {
  const definitions = judgeDefinitions(configWith(present), true);
  const coordination = { leftOut: [], keptByExact: [], locks: [], leasedKeys: 0, definitions };
  return coordinationLines(coordination, 80, { invocation: {}, source: ["--from", "7"] }).join("\n");
}

test("the plan names each changed setting without its value, and the way back", () => {
  expect(planOf(promoted)).toMatchInlineSnapshot(`
    "  kept      /pg/config keeps its present value: postgresql.parameters.secret was
                changed, standby_cluster was removed. With the old value, Patroni
                applies the settings of that time; standby_cluster demotes a primary
                that was promoted since, which can lose all its writes. To bring it
                back afterwards, run \`quorate keys restore /pg/config --from 7\`"
  `);
});

test("the plan warns of an old value that returns, unless it is the present one", () => {
  expect(planOf("unknown")).toMatchInlineSnapshot(`
    "  warning   /pg/config: the old value returns. Patroni applies the settings of
                that time; standby_cluster demotes a primary that was promoted
                since, which can lose all its writes"
  `);
  expect(planOf("absent")).toContain("the old value returns, although");
  expect(planOf(old)).toBe("");
});

const live = { clusterId: "a", revision: 20n, raftIndex: 30n };

test.each<[string, DefinitionValue, DataIdentity | undefined, boolean]>([
  ["an edit", promoted, { clusterId: "a" }, true],
  ["an edit since a file was saved", promoted, undefined, true],
  ["a key that was made again", valueOf({}, 15n, 15n), { clusterId: "a" }, true],
  ["a key that shares nothing with a file", valueOf({}, 15n, 15n), undefined, false],
  ["another cluster", promoted, { clusterId: "b" }, false],
  ["a Raft index that has fallen", promoted, { clusterId: "a", raftIndex: 31n }, false],
  ["a cluster that began empty again", valueOf({}, 2n, 12n), { clusterId: "a" }, false],
  ["an earlier value", valueOf({}, 3n, 3n), undefined, false],
  ["another value at the same revision", valueOf({}, 3n, 5n), undefined, false],
])("whether the history is unbroken with %s", (_, present, recorded, isUnbroken) => {
  expect(whyBroken(configWith(present), { revision: 10n, recorded, live }) === undefined).toBe(isUnbroken);
});
