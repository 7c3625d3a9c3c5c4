/** The certificates of a member that is down, and a real handshake under another name. */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { parseAddress } from "../../src/adapters/etcd/transport/address.ts";
import { dial } from "../../src/adapters/etcd/transport/dial.ts";
import { withOtherNames } from "../../src/jobs/connect/machines/other-names.ts";
import { refusalOf, type Handshake } from "../../src/jobs/run/preflight/try-handshake.ts";
import { testAuthority } from "../support/test-certificates.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-handshake-"));
afterAll(() => rmSync(folder, { recursive: true }));
const authority = testAuthority(folder);
const foreign = testAuthority(folder, "foreign");
const { ca } = authority;
const mounted = authority.issue("server", ["DNS:localhost", "DNS:kv"]);
const forged = foreign.issue("forged", ["DNS:kv"]);
const fitting: Handshake = {
  member: "a",
  settings: { "trusted-ca-file": "/ca.crt" },
  files: { certificate: mounted.cert, ca },
  own: { ca, cert: mounted.cert },
  host: "kv",
  verifiesMember: true,
};

test.each<[string, Partial<Handshake>, string]>([
  ["another name", { host: "a.kv" }, "--insecure-skip-tls-verify"],
  ["another CA", { own: { ca: foreign.ca, cert: mounted.cert } }, "--cacert"],
  ["a foreign client certificate", { own: { ca, cert: forged.cert }, verifiesMember: false }, "--cert"],
  ["no client certificate", { own: { ca } }, "--cert"],
])("%s refuses, with the flag that helps", (_, change, flag) => {
  expect(refusalOf({ ...fitting, ...change }, Date.now())?.details.next).toContain(flag);
});

test.each<[string, Partial<Handshake>]>([
  ["fitting certificates", {}],
  ["unread files", { files: undefined, host: "a.kv" }],
  ["names that are not verified", { host: "a.kv", verifiesMember: false }],
])("%s do not refuse", (_, change) => {
  expect(refusalOf({ ...fitting, ...change }, Date.now())).toBeUndefined();
});

test.each([
  ["the mounted certificate", "accepted", mounted],
  ["another one of the CA for loopback", "ERR_TLS_CERT_ALTNAME_INVALID", authority.issue("other")],
  ["the same name from another CA", "UNABLE_TO_VERIFY_LEAF_SIGNATURE", forged],
])("a server with %s ends as %s", async (_, expected, { cert, key }) => {
  const clientUrl = "https://a.kv:2379";
  const { otherNames } = withOtherNames({}, [{ clientUrl, clientFiles: fitting.files }]) ?? {};
  const path = join(folder, "socket");
  const server = createServer({ cert, key }, (accepted) => accepted.on("error", () => undefined)).listen(path);
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const socket = dial(parseAddress(clientUrl), { ca, otherNames }, "h2", path);
  const outcome = await once(socket, "secureConnect").then(
    () => "accepted",
    (error: NodeJS.ErrnoException) => error.code,
  );
  socket.destroy();
  expect(outcome).toBe(expected);
});
