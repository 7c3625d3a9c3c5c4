/** Steps send their actions without waiting for each other. The helper is a shell on this machine. */
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ContainerHost } from "../../src/adapters/host/places/container/container-host.ts";
import type { OpenedContainer } from "../../src/adapters/host/places/container/runtime.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import type { WorkloadMember } from "../../src/cluster-file/workload.ts";

/** @param runtime what the runtime does for a stop or a start */
function hostWith(runtime: (data: string) => Promise<void>) {
  const volume = mkdtempSync(join(tmpdir(), "quorate-order-"));
  const data = join(volume, "data");
  mkdirSync(data);
  let state = "running";
  const change = (to: string) => () => runtime(data).then(() => (state = to));
  const container = {
    state: async () => ({ state }),
    stop: change("stopped"),
    start: change("running"),
    helper: () => ({ start: async () => {}, remove: async () => {}, openShell: () => openLocalShell("etcd-0") }),
  } as unknown as OpenedContainer;
  const storage = { data, walDir: undefined, volumes: [volume] } as const;
  const options = { state: volume, helperImage: "", storage, readIdentity: () => undefined };
  const host = new ContainerHost({ name: "etcd-0" } as WorkloadMember, container, options);
  onTestFinished(() => host.close().then(() => rmSync(volume, { recursive: true })));
  return {
    data,
    stop: () => host.act([{ do: "stop", unit: "etcd", graceSeconds: 1 }]),
    start: () => host.act([{ do: "start", unit: "etcd" }]),
    moveAside: () => host.act([{ do: "move-aside", path: data, to: `${data}.aside` }]),
  };
}

/** Takes longer than a move that does not wait for it. */
async function roundTrips() {
  const shell = openLocalShell("runtime");
  for (let count = 0; count < 50; count++) await shell.run({ script: "env true" });
  await shell.close();
}

test("data is moved only after the container has stopped", async () => {
  const seen: boolean[] = [];
  const { data, stop, moveAside } = hostWith((path) => roundTrips().then(() => void seen.push(existsSync(path))));
  await Promise.all([stop(), moveAside()]);
  expect([seen, existsSync(data)]).toEqual([[true], false]);
});

test("a container starts only after its files were changed", async () => {
  const seen: boolean[] = [];
  const { stop, start, moveAside } = hostWith(async (path) => void seen.push(existsSync(path)));
  await stop();
  await Promise.all([moveAside(), start()]);
  expect(seen).toEqual([true, false]);
});

test("data stays when the stop before it fails, and a later call is not affected", async () => {
  const refusals = [new Error("denied")];
  const { data, stop, moveAside } = hostWith(async () => {
    const refusal = refusals.pop();
    if (refusal !== undefined) throw refusal;
  });
  const outcomes = await Promise.allSettled([stop(), moveAside()]);
  expect([...outcomes.map(({ status }) => status), existsSync(data)]).toEqual(["rejected", "rejected", true]);
  await Promise.all([stop(), moveAside()]);
  expect(existsSync(data)).toBe(false);
});

test("data stays when something has started the container since its stop", async () => {
  const { data, stop, start, moveAside } = hostWith(async () => {});
  await Promise.all([stop(), start()]);
  await expect(moveAside()).rejects.toMatchObject({ code: "E_CHANGED" });
  expect(existsSync(data)).toBe(true);
});
