import { expect, test } from "vitest";
import { unmetInWords } from "../../src/engine/apply/unmet-in-words.ts";
import type { MemberFacts } from "../../src/engine/observe/facts.ts";

const serves = { process: "up", peer: "yes", serving: "yes", caughtUp: "yes", belowQuota: "yes" } as const;
const silent = { process: "up", peer: "yes", serving: "no", caughtUp: "no", belowQuota: "unknown" } as const;

test.each<[Partial<MemberFacts>, Partial<MemberFacts>, string]>([
  [silent, serves, "it does not answer clients"],
  [{ ...silent, process: "failed" }, serves, "etcd is not seen to run"],
  [serves, { ...silent, process: "stopped" }, "etcd is not seen to have stopped"],
  [
    { ...serves, caughtUp: "no", belowQuota: "no" },
    serves,
    "it has no leader, or has not caught up with the others; its database is not below its quota",
  ],
  [{ mount: "/" }, { mount: "/data" }, "neither its host nor the cluster shows the change"],
])("%j in place of %j: %s", (now, expected, words) => {
  expect(unmetInWords(now, expected)).toBe(words);
});
