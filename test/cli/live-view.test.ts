/** The live view of a run: what a terminal shows after its control sequences were applied. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { onInterrupt } from "../../src/cli/interrupt.ts";
import { viewOf, type View } from "../../src/cli/live-view.ts";
import { openSession } from "../../src/cli/session.ts";
import { collect, fakeTerminal } from "./fake-terminal.ts";
import { screenOf } from "./screen.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

type Event = Parameters<View["show"]>[0];
const at = "2031-04-05T06:07:08.000Z";
const stages = [{ title: "restart m0", steps: [{ member: "m0" }] }];

it("the message after Ctrl-C stays above the live lines, which are erased", () => {
  const tty = collect();
  const session = openSession(
    { ...fakeTerminal({ interactive: true }).session.terminal, out: tty.stream, err: tty.stream },
    {},
  );
  const view = viewOf(session);
  const interrupt = onInterrupt(session, () => undefined);
  view.show({ type: "run-started", at, plan: { stages } } as unknown as Event);
  view.show({ type: "stage-started", at, stage: 0, title: "restart m0" } as unknown as Event);
  vi.advanceTimersByTime(200);
  expect(screenOf(tty.text())[0]).toMatch(/^1\/1 restart m0 /);
  tty.stream.write("^C");
  process.emit("SIGINT");
  vi.advanceTimersByTime(200);
  const shown = screenOf(tty.text());
  expect(shown.slice(0, 3)).toEqual([
    "",
    expect.stringContaining("press Ctrl-C again"),
    expect.stringMatching(/^1\/1 /),
  ]);
  view.show({ type: "stage-done", at, stage: 0 } as unknown as Event);
  view.end();
  interrupt.release();
  expect(screenOf(tty.text())).toEqual([
    "",
    expect.stringContaining("press Ctrl-C again"),
    expect.stringMatching(/^✓ restart m0 /),
    "",
  ]);
});

it("the warning of a step stays on the screen", () => {
  const tty = collect();
  const session = openSession(
    { ...fakeTerminal({ interactive: true }).session.terminal, out: tty.stream, err: tty.stream },
    {},
  );
  const view = viewOf(session);
  view.show({ type: "run-started", at, plan: { stages } } as unknown as Event);
  view.show({ type: "stage-started", at, stage: 0, title: "restart m0" } as unknown as Event);
  view.show({ type: "step-warning", at, run: "1", step: "s", member: "m0", message: "the file has no signature" });
  vi.advanceTimersByTime(200);
  view.end();
  expect(screenOf(tty.text())).toEqual(["! m0: the file has no signature", ""]);
});

it("a loss of quorum is shown at once, above the live lines", () => {
  const tty = collect();
  const session = openSession(
    { ...fakeTerminal({ interactive: true }).session.terminal, out: tty.stream, err: tty.stream },
    {},
  );
  const view = viewOf(session);
  view.show({ type: "run-started", at, plan: { stages } } as unknown as Event);
  view.show({ type: "stage-started", at, stage: 0, title: "restart m0" } as unknown as Event);
  view.show({ type: "quorum-lost", at, run: "r", members: ["m1", "m2"], waitsMilliseconds: 15_000 });
  expect(screenOf(tty.text()).slice(0, 2)).toEqual([
    expect.stringContaining("no quorum: no answer from m1, m2; waiting 15.0 s"),
    expect.stringMatching(/^1\/1 restart m0 /),
  ]);
  view.end();
});

it("a question replaces the live lines", () => {
  const tty = collect();
  const session = openSession(
    { ...fakeTerminal({ interactive: true }).session.terminal, out: tty.stream, err: tty.stream },
    {},
  );
  session.live(["1/2 prepare the hosts"]);
  session.hold(true);
  session.put("Password: ");
  session.live(["1/2 prepare the hosts"]);
  expect(screenOf(tty.text())).toEqual(["Password: "]);
  session.hold(false);
});

it.each([
  [false, ["1 restart m0"]],
  [true, ["1 restart m0", "  m0  restart it", "  m0  restart it: done in 5 ms", "  3 of 3 voters serve"]],
])("without a terminal, steps are printed only with --verbose: %s", (verbose, lines) => {
  const pipe = collect();
  const view = viewOf(openSession({ ...fakeTerminal().session.terminal, out: pipe.stream }, { verbose }));
  const step = { at, run: "1", step: "s", member: "m0" };
  view.show({ type: "stage-started", at, stage: 0, title: "restart m0" } as unknown as Event);
  view.show({ ...step, type: "step-started", title: "restart it" } as unknown as Event);
  view.show({ ...step, type: "step-done", milliseconds: 5 } as unknown as Event);
  view.show({ type: "stage-done", at, stage: 0, quorum: "3 of 3 voters serve" } as unknown as Event);
  expect(pipe.text().trimEnd().split("\n")).toEqual(lines);
});

it.each([
  [{ interactive: true, verbose: false }, 1],
  [{ interactive: false, verbose: false }, 3],
  [{ interactive: false, verbose: true }, 3],
])("with %j, a long interim message takes %i lines", ({ interactive, verbose }, lines) => {
  const tty = collect();
  const terminal = { ...fakeTerminal({ interactive }).session.terminal, out: tty.stream, err: tty.stream, width: 80 };
  const view = viewOf(openSession(terminal, { verbose }));
  view.show({ type: "waiting", at, run: "r", message: `still waiting: ${"word ".repeat(35)}`, isInterim: true });
  view.end();
  expect(screenOf(tty.text()).filter((line) => line.includes("word"))).toHaveLength(lines);
});
