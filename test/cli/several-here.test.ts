import { expect, test } from "vitest";
import { several } from "../../src/cli/here/several.ts";
import type { Offer } from "../../src/jobs/connect/here/here.ts";

const offer = (pid: number, clusterId?: string, memberId = `m${pid}`): Offer => ({
  title: `the process ${pid}`,
  words: ["--here", String(pid)],
  url: `http://127.0.0.1:${pid}379`,
  clusterId,
  memberId,
});

test("the members of this machine are offered by cluster, with a port", () => {
  const { message, next } = several([offer(1, "aa"), offer(2, "bb"), offer(3, "aa"), offer(4, "bb")]);
  expect(message).toBe("2 clusters were found on this machine");
  expect(next).toContain("process 2 at http://127.0.0.1:2379, in the cluster bb (its other members: `--here 4`)");
});

test.each([
  ["2 etcd", [offer(1), offer(2)]],
  ["2 members of one cluster", [offer(1, "aa"), offer(2, "aa")]],
  ["2 clusters", [offer(1, "aa", "same"), offer(2, "aa", "same")]],
])("the count says only what the data shows: %s", (count, offers) => {
  expect(several(offers).message).toBe(`${count} were found on this machine`);
});
