/** kubectl is a script here that runs the helper's command on this machine, and `nc` answers with its arguments. */
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { Kubectl } from "../../src/adapters/host/places/container/pod/kubectl.ts";
import { helperPod } from "../../src/adapters/host/places/container/pod/volume-pod.ts";
import { Relay, relayRequest } from "../../src/adapters/host/places/container/relay.ts";
import { HelperShell } from "../../src/adapters/host/places/container/volume-shell.ts";

test("each connection to a relay gets its own nc, and only the bytes of its two ends", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-relay-"));
  const scripts = {
    kubectl: 'while [ "$1" != -- ]; do shift; done; shift; exec "$@"',
    nc: 'read -r line; echo "$line at $*"',
  };
  for (const [name, text] of Object.entries(scripts))
    writeFileSync(join(directory, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const ready = vi.spyOn(HelperShell.prototype, "ready").mockResolvedValue();
  const kubectl = new Kubectl({}, "shop", { PATH: directory });
  const relay = new Relay(
    helperPod(kubectl, "etcd-0", () => Promise.reject(new Error("no pod is created")), relayRequest("busybox")),
  );
  onTestFinished(async () => {
    await relay.close();
    ready.mockRestore();
    rmSync(directory, { recursive: true });
  });
  async function ask(line: string): Promise<string> {
    const [host, port] = (await relay.routeTo("10.244.0.5", 2379)).split(":");
    let answer = "";
    const socket = connect(Number(port), host).on("data", (chunk) => (answer += String(chunk)));
    socket.write(`${line}\n`);
    await once(socket, "close");
    return answer;
  }
  expect(await Promise.all(["one", "two"].map(ask))).toEqual(["one at 10.244.0.5 2379\n", "two at 10.244.0.5 2379\n"]);
});
