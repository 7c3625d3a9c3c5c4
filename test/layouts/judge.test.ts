import { expect, test } from "vitest";
import { clientProblems, type Problem } from "./answer.ts";
import { longestOutage } from "./judge.ts";

const problem = (code: string, client: string): Problem => ({ code, client, message: "" });

test("an outage lasts while no API server is ready", () => {
  const rounds = ["10", "00", "01", "00", "00", "11"].map((round) => ({
    ready: round.split("").map((digit) => digit === "1"),
  }));
  expect(longestOutage(rounds)).toBe(2);
});

test("what a run says last about a client counts", () => {
  const [planned, other] = [problem("E_CLIENT_OUTDATED", "one"), problem("E_CLIENT_OUTDATED", "two")];
  const last = problem("E_CLIENT_WAITS", "one");
  const documents = [
    { plan: { problems: [planned, other, problem("E_LAST_API_SERVER", "two")] } },
    { problems: [last] },
  ];
  expect(clientProblems({ documents })).toEqual([last, other]);
});
