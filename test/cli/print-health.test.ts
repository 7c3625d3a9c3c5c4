import { expect, it } from "vitest";
import { openSession } from "../../src/cli/session.ts";
import { printHealth } from "../../src/cli/print-health.ts";
import type { Terminal } from "../../src/cli/terminal.ts";
import { judgeHealth, type MemberHealth } from "../../src/engine/observe/health.ts";

const member = (name: string, error?: string): MemberHealth => ({
  ...{ name, url: `https://${name}:2379`, healthy: error === undefined, tookMilliseconds: 1.687897, error },
  ...{ alarms: [], status: undefined },
});

/** The printed texts in order, each with the name of its stream. */
function printed(...members: readonly MemberHealth[]): string[] {
  const written: string[] = [];
  const stream = (name: string): unknown => ({ write: (text: string) => written.push(`${name}: ${text}`) });
  const terminal = {
    out: stream("out"),
    err: stream("err"),
    env: {},
    colour: false,
    width: 100,
  } as unknown as Terminal;
  printHealth(openSession(terminal, {}), judgeHealth(members));
  return written;
}

it("prints healthy members to standard output in one write", () => {
  expect(printed(member("a"), member("b"))).toEqual([
    "out: https://a:2379 is healthy: successfully committed proposal: took = 1.687897ms\n" +
      "https://b:2379 is healthy: successfully committed proposal: took = 1.687897ms\n",
  ]);
});

it("keeps the order of the members across both streams when one is unhealthy", () => {
  expect(printed(member("a"), member("b", "context deadline exceeded"), member("c"))).toEqual([
    "out: https://a:2379 is healthy: successfully committed proposal: took = 1.687897ms\n",
    "err: https://b:2379 is unhealthy: failed to commit proposal: context deadline exceeded\n",
    "out: https://c:2379 is healthy: successfully committed proposal: took = 1.687897ms\n",
    "err: 2 of 3 members healthy\n",
  ]);
});
