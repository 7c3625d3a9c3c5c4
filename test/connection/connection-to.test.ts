import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { connectionTo, type ConnectionRequest } from "../../src/cluster-file/connection-to.ts";
import { specBehind } from "../../src/cluster-file/connection.ts";
import { openClusterApi } from "../../src/world/open.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { testAuthority } from "../support/test-certificates.ts";

it.each([
  ["127.0.0.1:2379", {}, "http://127.0.0.1:2379"],
  ["127.0.0.1:2379", { ca: "ca.pem" }, "https://127.0.0.1:2379"],
  ["http://127.0.0.1:2379", { ca: "ca.pem" }, "http://127.0.0.1:2379"],
  [" HTTPS://LocalHost:443/ ", {}, "https://localhost:443"],
  ["[0:0:0:0:0:0:0:1]:2379", {}, "http://[::1]:2379"],
])("reads the endpoint %j with %j as %s", (text, login, url) => {
  expect(connectionTo({ endpoints: [text], ...login }).members.map(({ client }) => client.url)).toEqual([url]);
});

it("makes the paths of a login absolute", () => {
  const { login } = connectionTo({ endpoints: ["localhost:2379"], cert: "a.pem", key: "/keys/a.pem", cwd: "/tls" });
  expect(login).toEqual({ cert: "/tls/a.pem", key: "/keys/a.pem" });
});

it.each<[ConnectionRequest, string]>([
  [{ endpoints: [] }, "no endpoint is named"],
  [{ endpoints: ["localhost:2379", "localhost"] }, "endpoint number 2 is not a host with a port"],
  [{ endpoints: ["::1:2379"] }, "endpoint number 1"],
  [{ endpoints: ["localhost:65536"] }, "endpoint number 1"],
  [{ endpoints: ["unix://localhost:2379"] }, "endpoint number 1"],
  [{ endpoints: ["http://localhost:2379/v3"] }, "endpoint number 1"],
  [{ endpoints: ["localhost:2379", "http://LOCALHOST:2379"] }, "localhost:2379 is named twice"],
  [{ endpoints: ["localhost:2379"], cert: "a.pem" }, "only one of the client certificate and its key"],
  [{ endpoints: ["localhost:2379"], name: "../a" }, "cannot be the name of a cluster"],
])("refuses %j", (request, message) => {
  expect(() => connectionTo(request)).toThrow(message);
});

it("does not repeat a password in an endpoint", () => {
  expect(() => connectionTo({ endpoints: ["https://root:secret@localhost:2379"] })).toThrow(
    expect.objectContaining({ details: expect.objectContaining({ found: "text with a user name" }) }),
  );
});

it("finds a cluster file behind a copy of a spec, and none behind endpoints", () => {
  const copy = { ...sampleSpec(), members: [] };
  expect(specBehind(copy)).toBe(copy);
  expect(specBehind(connectionTo({ endpoints: ["localhost:2379"] }))).toBeUndefined();
});

it("refuses files of a login that cannot be used, before any member is asked", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-login-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const authority = testAuthority(folder);
  const { certFile, keyFile } = authority.issue("one");
  const open = (login: object) => openClusterApi(connectionTo({ endpoints: ["localhost:2379"], ...login }));
  await expect(open({ ca: join(folder, "absent.pem") })).rejects.toMatchObject({ code: "E_TLS_FILE" });
  await expect(open({ ca: keyFile })).rejects.toMatchObject({ code: "E_PEM" });
  const other = authority.issue("other");
  await expect(open({ cert: certFile, key: other.keyFile })).rejects.toMatchObject({ code: "E_KEY_MISMATCH" });
});
