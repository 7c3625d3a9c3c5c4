import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { commandLineFlags } from "../../src/engine/observe/flags.js";
import { readTls, tlsOnHost } from "../../src/use-cases/upgrade-check/read-tls.js";
import { localTrial } from "../host/local-trial.js";

test("a missing key is noticed, also where keys stay on their hosts", async () => {
  const trial = await localTrial();
  onTestFinished(() => trial.remove());
  const [present, missing] = [join(trial.folder, "server.key"), join(trial.folder, "peer.key")];
  writeFileSync(present, "a key");
  const flags = commandLineFlags([`--key-file=${present}`, `--peer-key-file=${missing}`]);
  const { unread, keys } = await readTls("a", "https://a:2380", tlsOnHost(trial.open(), flags, { withKeys: false }));
  expect([unread, keys]).toEqual([[missing], {}]);
});
