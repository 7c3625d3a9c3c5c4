import { expect, test } from "vitest";
import { everyFile, filesOf, isReal, tierOf } from "./files.ts";
import { promisesIn, readPromises } from "./promises.ts";

const promises = readPromises();
const proving = [...filesOf("quick"), ...filesOf("gate")];
const tagsOf = (files: readonly string[]) => new Set(files.flatMap(promisesIn));

test("every promise has a test that CI runs, on real etcd unless it needs none", () => {
  const onEtcd = tagsOf(proving.filter((file) => isReal(tierOf(file))));
  const anywhere = tagsOf(proving);
  expect(promises.length).toBeGreaterThan(50);
  expect(promises.filter(({ tag, needsEtcd }) => !(needsEtcd ? onEtcd : anywhere).has(tag))).toEqual([]);
});

test("every tag is listed, and only once", () => {
  expect(promises.map(({ tag }) => tag).sort()).toEqual([...tagsOf(everyFile())].sort());
});
