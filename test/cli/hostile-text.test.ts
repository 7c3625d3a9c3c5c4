/** Control characters in text of a host, a file or a cluster must not act on the operator's terminal. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { errorLines } from "../../src/render/error-text.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { openSession } from "../../src/cli/session.ts";
import { viewOf } from "../../src/cli/live-view.ts";
import { collect, fakeTerminal } from "./fake-terminal.ts";

/** Among others: clear the screen, set the clipboard, an 8-bit CSI, reverse the text direction, a carriage return. */
const hostile = "a\u001b[2Jb\u001b]52;c;Zm9v\u0007c\u009b1Ad\u202ee\rf\u007fg\b\u2066";
const harmless = "a␛[2Jb␛]52;c;Zm9v␇c\ufffd1Ad\ufffde␍f␡g␈\ufffd";
const failure = new QuorateError("E_HOST_COMMAND", hostile, { where: hostile, found: hostile });

describe("text with control characters", () => {
  it("is printed with visible substitutes in lines, errors and questions", () => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.session.print(`name ${hostile}`, ...errorLines(failure, terminal.session.layout));
    terminal.session.warn(hostile);
    terminal.session.put(hostile);
    expect(terminal.out()).toContain(`name ${harmless}\n`);
    expect(terminal.err()).toBe(`${harmless}\n${harmless}`);
    expect(`${terminal.out()}${terminal.err()}`).not.toMatch(/[^\n\P{Cc}]|\p{Bidi_Control}/u);
  });

  it("is printed with visible substitutes, and on one line, in the live view of a run", () => {
    const terminal = fakeTerminal({ interactive: true });
    const view = viewOf(terminal.session);
    const at = "2031-04-05T06:07:08.000Z";
    const title = `${hostile}\nsecond line`;
    view.show({
      type: "run-started",
      at,
      plan: { stages: [{ title, steps: [] }] },
    } as unknown as Parameters<typeof view.show>[0]);
    view.show({ type: "stage-started", at, stage: 0, title } as unknown as Parameters<typeof view.show>[0]);
    view.show({ type: "stage-done", at, stage: 0 } as unknown as Parameters<typeof view.show>[0]);
    view.end();
    const drawn = terminal.out();
    expect(drawn).toContain(`✓ ${harmless} second line`);
    expect(drawn.split("\n")).toHaveLength(2);
  });

  it("loses its colours, while quorate's own text keeps them", () => {
    const [out, err] = [collect(), collect()];
    const session = openSession(
      { ...fakeTerminal().session.terminal, out: out.stream, err: err.stream, colour: true },
      { color: true },
    );
    session.print(`${session.layout.style.green("✓")} \u001b[32m✓\u001b[39m`);
    expect(out.text()).toBe("\u001b[32m✓\u001b[39m ␛[32m✓␛[39m\n");
  });

  it("is escaped in JSON, which keeps the exact value", () => {
    const terminal = fakeTerminal({ json: true });
    terminal.session.answer({ name: hostile });
    terminal.session.event({ name: hostile });
    const text = terminal.out();
    expect(text).not.toMatch(/[^\n\P{Cc}]|\p{Bidi_Control}/u);
    const end = text.indexOf("}\n") + 2;
    expect([text.slice(0, end), text.slice(end)].map((part) => JSON.parse(part) as unknown)).toEqual([
      { format: 1, name: hostile },
      { format: 1, name: hostile },
    ]);
  });

  it("reaches the terminal's streams only through the listed files", () => {
    const folder = new URL("../../src", import.meta.url).pathname;
    const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".ts"));
    const writers = files.filter((name) =>
      /\b(?:terminal|session)\.(?:terminal\.)?(?:out|err)\.write\(|console\.(?:log|error|warn)\(/.test(
        readFileSync(join(folder, name), "utf8"),
      ),
    );
    const makingPrintable = ["cli/keys/output.ts", "cli/parser/tree.ts", "cli/session.ts"];
    const printingForPrograms = ["cli/export-environment.ts", "cli/state/export.ts"];
    const printingOwnText = ["cli/main.ts"];
    expect(writers.toSorted()).toEqual([...makingPrintable, ...printingForPrograms, ...printingOwnText].toSorted());
  });
});
