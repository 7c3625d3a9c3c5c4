import { expect, test } from "vitest";
import { QuorateErrors } from "../../src/base/errors/errors.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";

const parse = async (line: string) =>
  parseSpec(`name: a\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\n${line}\n`, { file: "/a/cluster.yaml" });

test.each([
  ["quota-backend-bytes: 4GiB", "4GiB"],
  ["etcd: { auto-compaction-retention: 1h }", "1h"],
  ["version: 3.6.16", "3.6.16"],
])("`%s` is refused with a line that is accepted", async (line, value) => {
  const next = await parse(line).then(
    () => "",
    ({ problems }: QuorateErrors) => problems[0]?.details.next ?? "",
  );
  const [, advised = line] = /`(etcd: .*)`/.exec(next) ?? [];
  expect(advised).not.toBe(line);
  await expect(parse(advised.replace("…", value))).resolves.toMatchObject({ name: "a" });
});
