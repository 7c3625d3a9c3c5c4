import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { commandLineFlags } from "../../src/engine/observe/flags.ts";
import { readTls, tlsOnHost } from "../../src/jobs/upgrade/check/read-tls.ts";
import { localTrial } from "../host/local-trial.ts";
import { certificateFaults } from "../../src/data/upgrade/certificate-rules.ts";
import { testAuthority } from "../support/test-certificates.ts";

test("a missing key is noticed, also where keys stay on their hosts", async () => {
  const trial = await localTrial();
  onTestFinished(() => trial.remove());
  const [present, missing] = [join(trial.folder, "server.key"), join(trial.folder, "peer.key")];
  writeFileSync(present, "a key");
  const flags = commandLineFlags([`--key-file=${present}`, `--peer-key-file=${missing}`]);
  const { unread, keys } = await readTls("a", "https://a:2380", tlsOnHost(trial.open(), flags, { withKeys: false }));
  expect([unread, keys]).toEqual([[missing], {}]);
});

test("relative paths are read, and a moved JWT key and a replaced client CA are noticed", async () => {
  const trial = await localTrial();
  onTestFinished(() => trial.remove());
  const clients = ["new-ca", "old-ca"].map((name) =>
    testAuthority(trial.folder, name).issue(`of-${name}`, ["IP:127.0.0.1"]),
  );
  const flags = commandLineFlags([
    "--trusted-ca-file=new-ca.crt",
    "--auth-token=jwt,priv-key=jwt.key,sign-method=RS256",
  ]);
  const source = tlsOnHost(trial.open(), flags, { withKeys: false, workingDirectory: trial.folder });
  const member = await readTls("a", "http://a:2380", source);
  expect(member.unread).toEqual(["jwt.key"]);
  const faults = clients.map(({ certFile }) =>
    certificateFaults([member], "3.6.16", Date.now(), readFileSync(certFile, "utf8")),
  );
  expect(faults).toMatchObject([[], [{ path: "new-ca.crt", mend: "trust" }]]);
});
