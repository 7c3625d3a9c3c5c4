/** Which of a container's certificates quorate shows to its client port. */
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readTrust } from "../../src/jobs/connect/workload/connection.ts";
import { testFolder } from "../backup/stores.ts";
import { testAuthority } from "../support/test-certificates.ts";

test.each([
  ["serverAuth,clientAuth", "own", "server"],
  ["serverAuth", "own", "peer"],
  ["serverAuth", "other", "server"],
])("with the server's usages %s and a peer of the %s CA, it is that of the %s", async (usages, peersCa, shown) => {
  const folder = testFolder();
  const read = (name: string) => readFile(join(folder, name), "utf8");
  function issue(name: string, ca: string, usage: string): void {
    const key = `-newkey ed25519 -nodes -keyout ${name}.key -out ${name}.crt -subj /CN=${name}`;
    const words = `req -x509 ${key} -CA ${ca}.crt -CAkey ${ca}.key -addext extendedKeyUsage=${usage}`;
    execFileSync("openssl", words.split(" "), { cwd: folder, stdio: "pipe" });
  }
  for (const ca of ["own", "other"]) testAuthority(folder, ca);
  issue("server", "own", usages);
  issue("peer", peersCa, "serverAuth,clientAuth");
  const settings = {
    "trusted-ca-file": "own.crt",
    "cert-file": "server.crt",
    "key-file": "server.key",
    "peer-cert-file": "peer.crt",
    "peer-key-file": "peer.key",
  };
  const trust = await readTrust({ settings, environment: {}, found: { readFile: read } }, "client");
  expect([trust?.cert, trust?.key?.reveal()]).toEqual([await read(`${shown}.crt`), await read(`${shown}.key`)]);
});
