/** The scripts with which a client's host resolves and asks endpoints, run by this machine's sh. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { networkInterfaces } from "node:os";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { clientCommand } from "../../src/adapters/host/clients/commands.ts";
import type { ClientAction, EndpointAnswer, HostAddresses } from "../../src/adapters/host/host.ts";

async function perform(action: ClientAction): Promise<void> {
  const { script, answer } = clientCommand(action);
  answer?.((await promisify(execFile)("sh", ["-c", script])).stdout);
}

async function urlOf(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  return `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
}

test("a host tells its own addresses, and those of a name", async () => {
  let found: HostAddresses | undefined;
  await perform({ do: "read-addresses", names: ["localhost"], answer: (addresses) => (found = addresses) });
  const own = Object.values(networkInterfaces()).flatMap((some = []) => some.filter(({ internal }) => !internal));
  expect(found?.own).toEqual(
    expect.arrayContaining(own.filter(({ family }) => family === "IPv4").map(({ address }) => address)),
  );
  expect(found?.own.length).toBeGreaterThan(0);
  expect(found?.byName["localhost"]).toContain("127.0.0.1");
});

test("an endpoint answers with its member's ID, answers without one, or is silent", async () => {
  const member = createServer((request, response) =>
    response.end(request.url === "/metrics" ? 'etcd_server_id{server_id="8e9e05c5"} 1\n' : "{}"),
  );
  const proxy = createServer((_request, response) => response.writeHead(404).end());
  const empty = createServer().on("connection", (socket) => socket.destroy());
  const servers = [member, proxy, empty];
  const urls = await Promise.all(servers.map(urlOf));
  let answers: Readonly<Record<string, EndpointAnswer>> = {};
  await perform({ do: "ask-endpoints", urls, identified: urls, tls: {}, answer: (found) => (answers = found) }).finally(
    () => servers.map((server) => server.close()),
  );
  expect(urls.map((url) => answers[url])).toEqual([
    { state: "answers", memberId: "8e9e05c5" },
    { state: "answers" },
    { state: "silent" },
  ]);
});
