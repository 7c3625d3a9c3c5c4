/** The snapshots before a repair and before an upgrade, where backups are encrypted. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, onTestFinished, test } from "vitest";
import { readSpecFile } from "../../src/cluster-file/load.ts";
import { openSnapshot } from "../../src/jobs/open-snapshot.ts";
import { openConnection, openWorld } from "../../src/world/open.ts";
import { saveInRecords } from "../../src/world/open-upkeep.ts";
import { databaseOf, withDigest } from "../files/sample-database.ts";
import { testFolder } from "../pki/test-folder.ts";

const value = "a value that nobody else may read";
const snapshot = withDigest(await databaseOf([["/secret", value]]));

async function* streamOf(bytes: Buffer): AsyncGenerator<Uint8Array> {
  yield bytes;
}

async function opened(hasIdentity: boolean) {
  const cwd = testFolder();
  const identity = await generateX25519Identity();
  writeFileSync(join(cwd, "identity"), `${identity}\n`, { mode: 0o600 });
  const encrypt = { recipients: [await identityToRecipient(identity)], ...(hasIdentity && { identity: "identity" }) };
  const file = { name: "trial", hosts: "local", members: { a: {}, b: {}, c: {} }, backup: { encrypt } };
  writeFileSync(join(cwd, "cluster.yaml"), JSON.stringify(file));
  const { spec } = await readSpecFile("cluster.yaml", { cwd, env: {} });
  const warnings: string[] = [];
  const options = { warn: (line: string) => void warnings.push(line) };
  const [world, connected] = [await openWorld(spec, options), await openConnection(spec, options)];
  onTestFinished(async () => void (await Promise.all([world.close(), connected.close()])));
  return { ledger: world.ledger, connected, warnings };
}

test.each([true, false])(
  "both are saved under their labels and can be read; with an identity: %s",
  async (hasIdentity) => {
    const { ledger, connected, warnings } = await opened(hasIdentity);
    await ledger.saveSnapshot("before 3.6", streamOf(snapshot));
    await saveInRecords(connected, "before-fix", streamOf(snapshot));
    const saved = await ledger.snapshots();
    expect(saved.map(({ label }) => label)).toEqual(["before 3.6", "before-fix"]);
    for (const { path } of saved) {
      expect(readFileSync(path).includes(value)).toBe(!hasIdentity);
      expect(warnings.some((line) => line.startsWith(`${path} is not encrypted`))).toBe(!hasIdentity);
      const read = await openSnapshot(path).readKeys({}, (keys) => keys.get("/secret"));
      expect(Buffer.from(read?.value ?? []).toString()).toBe(value);
    }
  },
);

test("a snapshot that is cut is not kept, although its encryption is whole", async () => {
  const { ledger } = await opened(true);
  const saving = ledger.saveSnapshot("cut", streamOf(snapshot.subarray(0, -4_096)));
  await expect(saving).rejects.toMatchObject({ code: "E_SNAPSHOT" });
  expect(await ledger.snapshots()).toEqual([]);
});
