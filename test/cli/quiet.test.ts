import { expect, it } from "vitest";
import { quietSession } from "../../src/cli/quiet.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { quorate } from "./memory-terminal.ts";

it("--quiet prints nothing for a command that succeeds, and changes nothing for one that fails", async () => {
  expect(await quorate(["explain", "E_LOCKED", "--quiet"])).toEqual({ code: 0, out: "", err: "" });
  expect(await quorate(["-q", "explain", "E_NONSENSE"])).toEqual(await quorate(["explain", "E_NONSENSE"]));
});

it("--quiet passes warnings at once, and shows what it has held back before a question", () => {
  const { session, out, err } = fakeTerminal();
  const quiet = quietSession(session);
  quiet.print("the plan");
  quiet.note("a note");
  quiet.warn("a warning");
  expect([out(), err()]).toEqual(["", "a warning\n"]);
  quiet.hold(true);
  expect([out(), err()]).toEqual(["the plan\n", "a warning\na note\n"]);
});
