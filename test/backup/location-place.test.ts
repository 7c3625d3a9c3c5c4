/** Backups that would be lost together with the members, or with one disk. */
import { expect, test } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { parseVault } from "../../src/cluster-file/vault-url.ts";
import { adviseOnStorage } from "../../src/engine/diagnosis/advice/backup-storage.ts";
import { placeOfLocation } from "../../src/jobs/advise/storage-advice.ts";
import { exampleMember, exampleSpec } from "../pki/example-spec.ts";
import { testFolder } from "../pki/test-folder.ts";

async function adviceFor(spec: Spec, urls: readonly string[]): Promise<string[]> {
  const locations = urls.map((url) => parseVault(url, () => testFolder())).filter((one) => typeof one !== "string");
  const places = await Promise.all(locations.map((location) => placeOfLocation(location, spec)));
  const rest = { isLocal: false, lackedProvider: undefined, hasControlPlane: false, unencrypted: [] };
  return adviseOnStorage({ places, ...rest }).map(({ what }) => what);
}

const host = {
  kind: "ssh",
  host: "node1",
  user: undefined,
  port: undefined,
  identity: undefined,
  jump: undefined,
  become: "none",
  ports: "direct",
} as const;

test.each([
  [["ssh://node1/backups"], ["backups are stored only on the host of a"]],
  [["ssh://192.0.2.1/backups"], ["backups are stored only on the host of a"]],
  [["./one", "./two"], ["backups are stored only on one file system of this machine"]],
  [["./one", "ssh://node1/backups"], []],
  [["./one", "s3://bucket"], []],
  [["ssh://storage/backups"], []],
])("a member over SSH, with backups in %j", async (urls, advice) => {
  const spec = exampleSpec(testFolder(), {}, { members: [exampleMember("a", "192.0.2.1", { host })] });
  expect(await adviceFor(spec, urls)).toEqual(advice);
});

test("a directory of this machine is on the host of a local member", async () => {
  expect(await adviceFor(exampleSpec(testFolder()), ["./one"])).toEqual([
    "backups are stored only on the host of kube-node1",
  ]);
});
