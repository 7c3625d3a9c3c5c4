import { expect, it } from "vitest";
import { worstLines } from "../../src/engine/diagnosis/evidence/log/etcd-log.ts";

const line = (level: string, msg: string, error?: string): string =>
  JSON.stringify({
    level,
    ts: "2026-12-18T02:00:11.734Z",
    caller: "etcdmain/etcd.go:204",
    msg,
    error,
    stacktrace: "a\n\tb",
  });

it("returns only the fatal error when there is one", () => {
  const log = [
    line("warn", "slow disk"),
    line("fatal", "discovery failed", "unexpected cipher suite"),
    "exit status 1",
  ];
  expect(worstLines(log)).toEqual(["2026-12-18T02:00:11.734Z fatal discovery failed: unexpected cipher suite"]);
});

it("returns warnings and lines in other formats when there is no fatal error", () => {
  const log = [line("info", "serving"), line("warn", "slow disk"), "Killed", "7"];
  expect(worstLines(log)).toEqual(["2026-12-18T02:00:11.734Z warn slow disk", "Killed", "7"]);
});

it("returns the last lines when there are no warnings", () => {
  const log = Array.from({ length: 9 }, (_, index) => line("info", `step ${index}`));
  expect(worstLines(log)).toHaveLength(5);
  expect(worstLines(log).at(-1)).toMatch(/info step 8$/);
});

it("leaves out the colours of a script's lines", () => {
  expect(worstLines(["\u001b[38;5;2mINFO \u001b[0m ==> Updating member"])).toEqual(["INFO  ==> Updating member"]);
});
