import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { until } from "../support/until.ts";
import { healthLines, LocalOperator } from "./quorate.ts";
import { said } from "../support/ended.ts";

/** What an operator does at a terminal during a run: press Ctrl-C, use a second terminal, answer a question. */
describe("interactive use", () => {
  const operator = new LocalOperator();
  beforeAll(async () => {
    const ended = await operator.init();
    expect(ended.code, said(ended)).toBe(0);
  });
  const started: ChildProcess[] = [];
  afterAll(async () => {
    for (const child of started) child.kill("SIGKILL");
    await operator.leave();
  });

  interface StartedRun {
    readonly child: ChildProcess;
    readonly text: () => string;
    readonly ended: Promise<unknown>;
  }

  /** Starts quorate in its own process group, as a shell does. */
  const start = (...args: readonly string[]): StartedRun => {
    const child = spawn(process.execPath, [operator.main, ...args], {
      cwd: operator.folder,
      env: operator.env,
      detached: true,
    });
    started.push(child);
    const chunks: Buffer[] = [];
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => void chunks.push(chunk));
    return { child, text: () => Buffer.concat(chunks).toString(), ended: once(child, "exit") };
  };
  /** Sends SIGINT to the process group, as a terminal does. */
  const pressControlC = ({ child }: StartedRun): void => void process.kill(-(child.pid ?? 0), "SIGINT");

  test(
    "Ctrl-C ends a run after the current stage, and the next run continues",
    { tags: ["promise/continues"] },
    async () => {
      const run = start("up", "--yes", "--verbose");
      await until(() => run.text().includes("\n1 prepare the hosts\n"));
      pressControlC(run);
      await run.ended;
      expect(run.child.exitCode, run.text()).toBe(130);
      expect(run.text()).toContain("press Ctrl-C again to stop at once");
      expect(run.text()).toMatch(/^ {2}etcd-2 {2}install certificates/m);
      expect(run.text()).not.toContain("start etcd as a new member: done");
      const again = await operator.quorate("up", "--yes");
      expect(again.code, said(again)).toBe(0);
      expect(again.stdout).not.toContain("prepare the hosts");
      expect(again.stdout.match(healthLines)).toHaveLength(3);
    },
  );

  test("Ctrl-C during `health --watch` leaves the members running", async () => {
    const watch = start("health", "--watch", "1");
    await until(() => watch.text().split("is healthy").length > 3);
    pressControlC(watch);
    await watch.ended;
    expect((await operator.quorate("health")).code).toBe(0);
  });

  test(
    "`unlock` shows the holder of the lock, and `unlock --steal` ends the holder's run",
    { tags: ["promise/lock"] },
    async () => {
      expect((await operator.quorate("unlock")).stdout).toBe("No run holds the lock.\n");
      const holder = start("stop", "--yes");
      await until(() => holder.text().includes("\n1 stop "));
      holder.child.kill("SIGSTOP");
      const shown = await operator.quorate("unlock");
      expect(shown.stdout, said(shown)).toContain(`(pid ${holder.child.pid})`);
      expect(shown.stdout).toContain("quorate stop");
      const refused = await operator.quorate("stop", "--yes");
      expect(refused.code, said(refused)).toBe(1);
      expect(refused.stderr).toContain("E_LOCKED");
      const stolen = await operator.quorate("unlock", "--steal", "--yes");
      expect(stolen.code, said(stolen)).toBe(0);
      expect((await operator.quorate("unlock")).stdout).toBe("No run holds the lock.\n");
      holder.child.kill("SIGCONT");
      await holder.ended;
      expect(holder.child.exitCode, holder.text()).toBe(1);
      // The member that the ended run was stopping may still be shutting down.
      await until(async () => (await operator.quorate("up", "--yes")).code === 0, 60_000);
    },
  );

  test("`stop` asks for confirmation at a terminal, and changes nothing after a no", async () => {
    const no = await operator.atTerminal(["stop"], "n\n");
    expect(no).toContain('Stop cluster "trial"? It is unavailable until the next `quorate up`. [y/N]');
    expect(no).toContain("E_NOT_CONFIRMED");
    expect((await operator.quorate("health")).code).toBe(0);
  });

  test("`stop` prints one line for each stage at a terminal", async () => {
    const yes = await operator.atTerminal(["stop"], "y\n");
    expect(yes.match(/✓.*stop etcd-\d/g)).toHaveLength(3);
    expect((await operator.quorate("health")).code).toBe(1);
  });
});
