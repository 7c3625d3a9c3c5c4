import { expect, test } from "vitest";
import { parse } from "yaml";
import { differingSections, withSections } from "../../src/cluster-file/text/sections.ts";

test("comments, quotes, order and line ends make no difference", () => {
  const one = "name: a # ours\nbackup: { to: [x] }\n";
  expect(differingSections(one, '\uFEFFbackup:\r\n  to: ["x"]\r\nname: a\r\n')).toEqual([]);
  expect(differingSections(one, "name: b\nheal: on\n")).toEqual(["name", "backup", "heal"]);
});

test("only the named sections are added, replaced or removed, and comments stay", () => {
  const text = "name: a # ours\r\nheal: on\r\ndrill: { every: 1d }\r\n";
  const source = "name: b\nheal: observe\nbackup:\n  to: x # far away\n";
  expect(withSections(text, source, ["heal", "backup", "drill"])).toBe(
    "name: a # ours\r\nheal: observe\r\nbackup:\r\n  to: x # far away\r\n",
  );
  expect(withSections(text, source, ["maintenance"])).toBe(text);
});

test("a value stays when its anchor leaves with a section", () => {
  const text = "maintenance: { window: &night Sat 2:00-4:00 }\ndrill: { window: *night }\n";
  const source = "paths: { data: &place /srv }\nbackup: { to: *place }\n";
  expect(parse(withSections(text, source, ["maintenance", "backup"]))).toEqual({
    drill: { window: "Sat 2:00-4:00" },
    backup: { to: "/srv" },
  });
});
