import { expect, it } from "vitest";
import { conditions } from "../../src/serve/monitor/notify/conditions.ts";
import { japanese } from "../../src/serve/page/japanese.ts";

it("has Japanese for every kind of alert", () =>
  expect(Object.keys(conditions).filter((kind) => !(kind in japanese))).toEqual([]));

it("has the same values in both languages", () => {
  const places = (text: string): string => (text.match(/\{\d\}/g) ?? []).toSorted().join();
  expect(Object.entries(japanese).filter(([english, text]) => places(english) !== places(text))).toEqual([]);
});

it.each([
  ["テストリストア", /検証|リストアテスト/],
  ["保存先", /保管先/],
  ["計画", /プラン/],
])("has no other term for %s", (_, others) =>
  expect(Object.values(japanese).filter((text) => others.test(text))).toEqual([]),
);
