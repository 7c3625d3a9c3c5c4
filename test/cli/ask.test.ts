import { describe, expect, it } from "vitest";
import { ask, demandConsent, withQuestions } from "../../src/cli/ask.ts";
import { fakeTerminal } from "./fake-terminal.ts";

describe("a question", () => {
  it("is printed on standard error and answered with one line", async () => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.type("yes, please");
    expect(await ask(terminal.session, "Really? ")).toBe("yes, please");
    expect(terminal.err()).toContain("Really? ");
    expect(terminal.out()).toBe("");
  });

  it("can be answered before it is asked", async () => {
    const terminal = fakeTerminal({ interactive: true });
    for (const line of ["one", "two", "three"]) terminal.type(line);
    const answers = await withQuestions(terminal.session, async (put) => [
      await put("a"),
      await put("b"),
      await put("c"),
    ]);
    expect(answers).toEqual(["one", "two", "three"]);
  });

  it("with a hidden answer does not show what is typed", async () => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.type("correct horse");
    expect(await ask(terminal.session, "Password: ", { hidden: true })).toBe("correct horse");
    expect(terminal.err()).toBe("Password: \n");
  });

  it("ends the run when the input ends without an answer", async () => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.endInput();
    await expect(ask(terminal.session, "Well? ")).rejects.toMatchObject({ code: "E_INTERRUPTED" });
  });
});

describe("confirmation", () => {
  it.each(["y", "Y", "yes", " yes "])("accepts %j", async (answer) => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.type(answer);
    await expect(demandConsent(terminal.session, "Do it?")).resolves.toBeUndefined();
  });

  it.each(["", "n", "yep", "yes!"])("does not accept %j", async (answer) => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.type(answer);
    await expect(demandConsent(terminal.session, "Do it?")).rejects.toMatchObject({ code: "E_NOT_CONFIRMED" });
  });

  it("fails without a terminal, and names the flag to use instead", async () => {
    await expect(demandConsent(fakeTerminal().session, "Do it?")).rejects.toMatchObject({
      code: "E_NOT_CONFIRMED",
      next: "check the output above, then run the same command again with --yes",
    });
  });
});
