/** A member with foreign data cannot join. Only the data is reported, because the rest follows from it. */
import { expect, it } from "vitest";
import type { MemberFacts } from "../../src/engine/observe/facts.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { otherwise } from "./world-of.ts";

const notJoined = { listed: "absent", listedPeerUrl: "" } as const;
const notMoved = { listedPeerUrl: "https://10.64.3.99:2380" } as const;

it.each<[Problem["code"], Partial<MemberFacts>, string[]]>([
  ["E_DATA_FOREIGN", notJoined, []],
  ["E_HOST_UNREACHABLE", notJoined, ["E_NOT_JOINED"]],
  ["E_DATA_FOREIGN", notMoved, ["E_NOT_MOVED"]],
])("after %s, reports only problems that do not follow from it", (code, of, expected) => {
  const { request, facts } = otherwise({ members: "level; level (leads); foreign data", of: { c: of } });
  const { problems } = converge(request, facts, [{ code, member: "c", message: "", severity: "degraded" }]);
  expect(problems.slice(1).map((problem) => problem.code)).toEqual(expected);
});
