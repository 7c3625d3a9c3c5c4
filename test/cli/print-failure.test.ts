import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { printFailure } from "../../src/cli/print-failure.ts";
import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const locked = new QuorateError("E_LOCKED", "ann on desk has held the lock since noon", { where: "a" });

describe("a failure", () => {
  it("with a code is printed on standard error without a stack trace", () => {
    const terminal = fakeTerminal();
    expect(printFailure(locked, terminal.session)).toBe(1);
    expect(terminal.err()).toContain("E_LOCKED");
    expect(terminal.err()).not.toMatch(/\n\s+at /);
    expect(terminal.out()).toBe("");
  });

  it("with several errors is printed with all of them", () => {
    const terminal = fakeTerminal();
    printFailure(new QuorateErrors([locked, locked, locked]), terminal.session);
    expect(terminal.err().match(/^✗/gm)).toHaveLength(3);
  });

  it("is one line of JSON on standard output with --json", () => {
    const terminal = fakeTerminal({ json: true });
    printFailure(locked, terminal.session);
    expect(terminal.out().trim().split("\n")).toHaveLength(1);
    expect(JSON.parse(terminal.out())).toMatchObject({ problems: [{ code: "E_LOCKED", where: "a" }] });
    expect(terminal.err()).toBe("");
  });

  it("by an interrupt has the exit code 130", () => {
    expect(printFailure(new QuorateError("E_INTERRUPTED", "stopped"), fakeTerminal().session)).toBe(130);
  });

  it("by a bug in quorate is printed with a stack trace", () => {
    const terminal = fakeTerminal();
    expect(printFailure(new TypeError("x is not a function"), terminal.session)).toBe(1);
    expect(terminal.err()).toMatch(/a bug in quorate +E_BUG\n +saw +TypeError: x is not a function\n/);
    expect(terminal.err()).toMatch(/\n\s+at .*print-failure\.test/);
  });

  it("by missing permissions names the path, its owner and the next step, and is not reported as a bug", () => {
    const terminal = fakeTerminal();
    const path = "/etc/hostname/roster.json";
    const refused = Object.assign(new Error("EACCES: permission denied"), { code: "EACCES", syscall: "open", path });
    expect(printFailure(refused, terminal.session)).toBe(1);
    for (const text of ["E_PERMISSION", `open ${path}`, "belongs to the user ID 0", "run the command as the user"])
      expect(terminal.err().replaceAll(/\s+/g, " ")).toContain(text);
    expect(terminal.err()).not.toContain("E_BUG");
  });

  it("by another system call is not reported as a bug", async () => {
    const terminal = fakeTerminal();
    const failure: unknown = await readFile("/").catch((error: unknown) => error);
    expect(printFailure(failure, terminal.session)).toBe(1);
    expect(terminal.err()).toContain("E_SYSTEM");
    expect(terminal.err()).toContain("EISDIR");
    expect(terminal.err()).not.toContain("E_BUG");
  });
});
