/** Mistakes in endpoints and certificates, against real etcd and against other servers of this test. */
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { Login } from "../../src/cluster-file/login.ts";
import { observeMembers } from "../../src/engine/observe/observe-members.ts";
import { explainAccess } from "../../src/jobs/connect/explain-access.ts";
import { currentMember } from "../../src/jobs/connect/cluster-keys.ts";
import { answer, fakeGrpcServer, type Handler } from "../support/fake-grpc-server.ts";
import { freePorts } from "../support/free-ports.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { loggedIn, verdictOf } from "./logged-in.ts";

let secure: RealEtcd;
let plain: RealEtcd;
let files: Login;

beforeAll(async () => {
  secure = await realEtcd({ version: "3.5.30" });
  plain = await realEtcd({ version: "3.5.30", tls: false });
  files = { ca: secure.authority!.caFile, cert: secure.client!.certFile, key: secure.client!.keyFile };
});
afterAll(() => Promise.all([secure.remove(), plain.remove()]));

const urlOf = (etcd: RealEtcd): string => etcd.members[0]!.clientUrl;

async function listen(server: Server): Promise<string> {
  const sockets: Socket[] = [];
  server.on("connection", (socket: Socket) => sockets.push(socket.on("error", () => undefined)));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function listenHttp2(handler: Handler): Promise<string> {
  const server = await fakeGrpcServer(handler);
  onTestFinished(() => server.close());
  return server.url;
}

/** Both the verdict and the error of a command name the one cause, and neither speaks of a quorum. */
async function expectCause(url: string, login: Login | undefined, id: string, words: string): Promise<void> {
  const { connection, world } = loggedIn([url], login);
  const verdict = await verdictOf({ connection, world });
  expect(verdict?.causes).toMatchObject([{ id, what: expect.stringContaining(words) }]);
  expect([verdict?.state, verdict?.unreachable]).toEqual(["unknown", id === "no-answer" || undefined]);
  expect(verdict?.summary).not.toContain("quorum");
  const failure = await currentMember(connection, world).catch((error: unknown) => error);
  expect(await explainAccess(failure, connection, world)).toMatchObject({
    code: "E_NOT_SERVING",
    message: expect.stringMatching(new RegExp(`^quorate cannot ask etcd\\. Cause: .*${words}`)),
  });
}

it("names TLS against plaintext", () =>
  expectCause(urlOf(plain).replace("http:", "https:"), files, "wrong-scheme", "without TLS"));

it("names plaintext against TLS", () =>
  expectCause(urlOf(secure).replace("https:", "http:"), undefined, "wrong-scheme", "TLS is required"));

it("names the peer port", () => expectCause(secure.members[0]!.peerUrl, files, "wrong-port", "serves its peers"));

it("names a missing client certificate", () =>
  expectCause(urlOf(secure), { ca: files.ca }, "client-certificate", "requires a client certificate"));

it("names a client certificate of another CA", () => {
  const { certFile, keyFile } = testAuthority(secure.folder, "other-ca").issue("stranger");
  const login = { ca: files.ca, cert: certFile, key: keyFile };
  return expectCause(urlOf(secure), login, "client-certificate", "refuses quorate's client certificate");
});

it("names an unknown CA, which can be ignored on request", async () => {
  await expectCause(urlOf(secure), { ...files, ca: undefined }, "certificate-refused", "is refused");
  const trusting = loggedIn([urlOf(secure)], { ...files, ca: undefined, insecureSkipTlsVerify: true });
  expect(await verdictOf(trusting)).toBeUndefined();
});

it("names a certificate without the expected name", async () => {
  const verdict = await verdictOf(loggedIn([urlOf(secure)], { ...files, serverName: "other.test" }));
  expect(verdict).toMatchObject({ state: "unknown", next: expect.stringContaining("a name or address") });
});

it("names a closed port", async () => {
  const [port] = await freePorts(1);
  await expectCause(`http://127.0.0.1:${port}`, undefined, "no-answer", "refused");
});

it("names a port that closes each connection", async () =>
  expectCause(await listen(createServer((socket) => socket.destroy())), undefined, "no-answer", "closed at once"));

it("names a port that stays silent", async () => {
  const verdict = await verdictOf(loggedIn([await listen(createServer())]), 300);
  expect(verdict?.causes).toMatchObject([{ id: "no-answer", what: expect.stringContaining("get no answer") }]);
});

it.each<[string, () => Promise<string>]>([
  ["a web server", () => listen(createHttpServer((_, response) => response.end("<html>")))],
  ["a server with a greeting", () => listen(createServer((socket) => socket.resume().end("SSH-2.0-test\r\n")))],
  ["another gRPC server", () => listenHttp2((stream) => answer(stream, [], 12, "unknown service"))],
  ["a server that forbids all", () => listenHttp2((stream) => stream.respond({ ":status": 403 }, { endStream: true }))],
])("names %s as not etcd", async (_, start) => expectCause(await start(), undefined, "wrong-port", "than etcd"));

it("waits for a status as long as --command-timeout says", async () => {
  const { connection, world } = loggedIn([await listenHttp2(() => undefined)]);
  const { observation } = await observeMembers({ ...connection, timeouts: { commandMs: 250 } }, world);
  expect(observation.etcd["a"]).toMatchObject({ state: "silent", why: expect.stringMatching(/within \d{1,3} ms/) });
});
