/** Which machine dials a peer port. The hosts are shells of this machine that run the real script; the lab has real ones. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { PeerRoutes, type PeerHost } from "../../src/adapters/host/ssh/peer-routes.ts";
import type { Port } from "../../src/adapters/host/ssh/tunnel.ts";
import { fakeSsh } from "./fake-ssh.ts";

/** 127.0.0.1, spelled so that it is not taken for a loopback address, which no host would dial. */
const address = "0177.0.0.1";

async function listening(serve: (socket: Socket) => void): Promise<number> {
  const server = createServer((socket) => serve(socket.on("error", () => undefined)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

const saying = (text: string): Promise<number> => listening((socket) => socket.end(text));

const memberOn = (host: string, peer: Port): PeerHost => ({
  host: {
    kind: "ssh",
    host,
    user: undefined,
    port: undefined,
    identity: undefined,
    jump: undefined,
    ports: "direct",
    become: "none",
  },
  peer,
});

/** A host that passes its input through this, and so dials a closed port. */
const misled = `sed -u 's/^\\([0-9]* open [^ ]*\\) [0-9]*$/\\1 1/' | sh -c "$last"`;

interface Scene {
  readonly dial: () => Promise<Socket>;
  readonly read: () => Promise<string>;
  readonly logins: () => string[];
}

/** The port is that of `a`. A dial from this machine leads to another listener. @param hosts what ssh does for each */
async function sceneOf(peer: Port, hosts: { a?: string; b?: string } = {}): Promise<Scene> {
  const fake = await fakeSsh(`case " $* " in
    *" -- a "*) echo a >>"$HOME/logins"; ${hosts.a ?? "run"} ;;
    *) echo b >>"$HOME/logins"; ${hosts.b ?? "run"} ;;
    esac`);
  const here = `127.0.0.1:${await saying("from here")}`;
  const members = [memberOn("a", peer), memberOn("b", { host: address, port: 1 })];
  const routes = new PeerRoutes(members, async () => here, { environment: fake.environment });
  onTestFinished(async () => {
    routes.close();
    await fake.remove();
  });
  const dial = async (): Promise<Socket> => connect((await routes.through(peer)) ?? "");
  return {
    dial,
    read: async () => String(await buffer(await dial())),
    logins: () => readFileSync(join(fake.folder, "logins"), { encoding: "utf8", flag: "a+" }).split("\n").slice(0, -1),
  };
}

const serving = async (): Promise<Port> => ({ host: address, port: await saying("from a host") });

test("connections at the same time carry any bytes in both directions", async () => {
  const { dial } = await sceneOf({ host: address, port: await listening((socket) => socket.pipe(socket)) });
  const echoes = [1, 2, 3].map(async () => {
    const sent = randomBytes(10_000);
    const socket = await dial();
    socket.write(sent);
    let received = Buffer.alloc(0);
    for await (const chunk of socket) {
      received = Buffer.concat([received, chunk as Buffer]);
      if (received.length >= sent.length) break;
    }
    return received.equals(sent);
  });
  expect(await Promise.all(echoes)).toEqual([true, true, true]);
});

test("one session of the member's host serves all connections, also after a greeting", async () => {
  const { read, logins } = await sceneOf(await serving(), { a: "printf Welcome; run" });
  expect([await read(), await read()]).toEqual(["from a host", "from a host"]);
  expect(logins().filter((host) => host === "a")).toEqual(["a"]);
});

test("a session that is not used ends, and the next connection opens another", async () => {
  const { read, logins } = await sceneOf(await serving());
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  for (const pauseMs of [20_000, 20_000, 30_000, 0]) {
    expect(await read()).toBe("from a host");
    vi.advanceTimersByTime(pauseMs);
  }
  expect(logins().filter((host) => host === "a")).toEqual(["a", "a"]);
});

test.each([
  ["refuses the login", "exit 255"],
  ["is not responding", "exec cat >/dev/null"],
  ["cannot reach its own address", misled],
])("another host dials when the member's own %s", async (_, a) => {
  expect(await (await sceneOf(await serving(), { a })).read()).toBe("from a host");
});

test("a port that two hosts find closed is closed", async () => {
  const { read } = await sceneOf(await serving(), { a: misled, b: misled });
  await expect.poll(() => read().catch(() => ""), { timeout: 20_000 }).toBe("");
});

test("this machine dials a member that the surviving host cannot reach", async () => {
  expect(await (await sceneOf(await serving(), { a: "exit 255", b: misled })).read()).toBe("from here");
});

test("this machine dials where the hosts lack bash, and does not log in again for each connection", async () => {
  const bare = "PATH=/nonexistent exec /bin/sh";
  const { read, logins } = await sceneOf(await serving(), { a: bare, b: bare });
  expect([await read(), await read()]).toEqual(["from here", "from here"]);
  expect(logins().toSorted()).toEqual(["a", "b"]);
});

test.each(["127.0.0.1", "x 1\n2 open y"])("no host dials %j", async (host) => {
  expect(await (await sceneOf({ ...(await serving()), host })).read()).toBe("from here");
});

test("the host closes a connection that its caller has closed", async () => {
  const accepted: Socket[] = [];
  const { dial } = await sceneOf({ host: address, port: await listening((one) => accepted.push(one.resume())) });
  const socket = await dial();
  await expect.poll(() => accepted.length, { timeout: 20_000 }).toBeGreaterThan(0);
  socket.destroy();
  // The host's own limit is 10 s.
  await expect.poll(() => accepted.every(({ closed }) => closed), { timeout: 8_000 }).toBe(true);
});
