/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { onInterrupt } from "../../src/cli/interrupt.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { fakeTerminal } from "./fake-terminal.ts";

describe("an interrupt", () => {
  it("by one Ctrl-C aborts the signal, so that the run stops after the current stage", () => {
    const interrupt = onInterrupt(fakeTerminal().session, () => undefined);
    expect(interrupt.signal.aborted).toBe(false);
    process.emit("SIGINT");
    expect(interrupt.signal.aborted).toBe(true);
    interrupt.release();
  });

  it("by a second Ctrl-C stops at once", () => {
    const codes: number[] = [];
    const terminal = fakeTerminal();
    const interrupt = onInterrupt(terminal.session, (code) => codes.push(code));
    process.emit("SIGINT");
    expect(codes).toEqual([]);
    process.emit("SIGINT");
    expect(codes).toEqual([130]);
    expect(terminal.err()).toContain("Run the same command again");
    interrupt.release();
  });

  it("by SIGTERM ends a wait for a host that never answers", async () => {
    const shell = openLocalShell("m1");
    const waiting = shell.run({ script: "sleep 600", timeoutMs: 600_000 }).catch(() => "closed");
    const exitCode = new Promise<number>((resolve) => {
      const interrupt = onInterrupt(fakeTerminal().session, resolve, 50);
      process.emit("SIGTERM", "SIGTERM");
      expect(interrupt.signal.aborted).toBe(true);
      interrupt.release();
    });
    // The timer of the grace period is unreferenced, so another one must keep the process alive.
    const keepAlive = setTimeout(() => undefined, 600_000);
    expect(await exitCode).toBe(130);
    clearTimeout(keepAlive);
    await shell.close();
    expect(await waiting).toBe("closed");
  });
});
