/** The life of a helper within an access. A local shell stands for the one in its container. */
import { expect, test, vi } from "vitest";
import { withAccess, withoutAccess } from "../../src/adapters/host/access.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import type { HelperContainer } from "../../src/adapters/host/places/container/runtime.ts";
import { HelperShell } from "../../src/adapters/host/places/container/volume-shell.ts";
import type { Shell } from "../../src/adapters/host/shell.ts";

class RecordingHelper implements HelperContainer {
  readonly id = "quorate-etcd-0";
  readonly calls: string[] = [];
  isRunning = false;
  mayStay = (): boolean => true;

  async start(): Promise<void> {
    this.isRunning = true;
    this.calls.push("start");
  }

  async remove(): Promise<void> {
    this.isRunning = false;
    this.calls.push("remove");
  }

  /** The real script would take the processes of this machine for another run's. */
  openShell(): Shell {
    const shell = openLocalShell("etcd-0");
    const run = shell.run.bind(shell);
    vi.spyOn(shell, "run").mockImplementation(() => run({ script: this.isRunning ? ":" : "kill $$" }));
    return shell;
  }

  async use(work?: (user: HelperShell) => void): Promise<Shell> {
    const user = new HelperShell(this, "/data");
    await user.ready();
    const shell = user.shell();
    work?.(user);
    await user.close();
    return shell;
  }
}

test("phases share one helper and its shell, which end with a command that fails", async () => {
  const helper = new RecordingHelper();
  const shells = new Set<Shell>();
  const command = withAccess(async () => {
    shells.add(await helper.use()).add(await helper.use());
    throw new Error("refused");
  });
  await expect(command).rejects.toThrow("refused");
  expect(helper.calls).toEqual(["start", "remove"]);
  expect([...shells].map(({ ended }) => ended !== undefined)).toEqual([true]);
});

test("a shell that has asked for the lock ends with its run, and the helper stays", async () => {
  const helper = new RecordingHelper();
  await withAccess(async () => {
    expect((await helper.use((user) => user.noteLock())).ended).toBeDefined();
    await helper.use();
    expect(helper.calls).toEqual(["start"]);
  });
});

test("a helper that was deleted between two phases is started again", async () => {
  const helper = new RecordingHelper();
  await withAccess(async () => {
    await helper.use();
    helper.isRunning = false;
    await helper.use();
  });
  expect(helper.calls).toEqual(["start", "start", "remove"]);
});

test("a helper whose start sets something off is not kept", async () => {
  const helper = new RecordingHelper();
  helper.mayStay = () => false;
  await withAccess(async () => {
    await helper.use();
    expect(helper.calls).toEqual(["start", "remove"]);
  });
});

test("without an access, its user removes it", async () => {
  const helper = new RecordingHelper();
  await withAccess(async () => {
    await withoutAccess(() => helper.use());
    expect(helper.calls).toEqual(["start", "remove"]);
  });
});
