/** The scripts with which a spare's port is tried and the lease of serve is read, on this machine. */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { Host } from "../../src/adapters/host/host.ts";
import { openLocalHost } from "../../src/adapters/host/local-host.ts";
import { holderOf } from "../../src/engine/apply/lock.ts";
import { freshFolder } from "../release/support/folders.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";

function openHost(state: string): Host {
  const host = openLocalHost("a", { state, readIdentity: () => undefined });
  onTestFinished(() => host.close());
  return host;
}

test("the lease is read without a change, and is free once it is released", async () => {
  const state = await freshFolder();
  const host = openHost(state);
  const answers: boolean[] = [];
  const read = { do: "read-lease", state, answer: (isHeld: boolean) => void answers.push(isHeld) } as const;
  const lease = { do: "lease", state, holder: holderOf("quorate serve", "r", 0), answer: () => undefined } as const;
  await host.act([read]);
  expect(readdirSync(state)).toEqual([]);
  await host.act([{ ...lease, seconds: 600 }, read, { ...lease, seconds: 0 }, read]);
  expect(answers).toEqual([false, true, false]);
});

async function listensAt(port: number): Promise<boolean> {
  const socket = connect(port, "127.0.0.1");
  return once(socket, "connect")
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}

test("a port is held until it is released, where the machine has systemd's program for that", async () => {
  const host = openHost(await freshFolder());
  const [port = 0] = await freePorts(1);
  let pid: number | undefined;
  await host.act([{ do: "hold-port", port, answer: (found) => (pid = found) }]);
  const canListen = spawnSync("systemd-socket-activate", ["--version"]).status === 0;
  expect([pid !== undefined, await listensAt(port), await listensAt(port)]).toEqual([canListen, canListen, canListen]);
  if (pid !== undefined) await host.act([{ do: "release-port", pid }]);
  await until(async () => !(await listensAt(port)));
});
