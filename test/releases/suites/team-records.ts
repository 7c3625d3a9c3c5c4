/** What each release from 3c503d9 on stores: shared records, personal exports, and the paths of snapshots' keys. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, it, onTestFinished } from "vitest";
import { recordedProjects } from "../../../src/adapters/records/project-records.ts";
import { parseSharedFile } from "../../../src/adapters/records/shared/content.ts";
import { Colleagues } from "../../records/colleagues.ts";
import { testFolder } from "../../pki/test-folder.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { quickMain } from "../bundle-release.ts";
import { importBuilt, type Release } from "../releases.ts";

export function teamRecordsOf({ folder }: Release): void {
  async function founded(more = ""): Promise<Colleagues> {
    const team = new Colleagues("3.5.30", quickMain(folder));
    onTestFinished(() => team.leave());
    team.founder.text = await team.file(1, more);
    await team.founder.ends(0, "up", "--yes");
    return team;
  }

  it("its personal export opens, its shared records count, and its later file is not taken back", async () => {
    const team = await founded("tls: { revocation: true }");
    const released = team.founder;
    const today = await (await team.exported("--for", "bob", "--with-ca-key"))();
    expect((await team.etcdctl(["put", "by", "bob"], today)).code).toBe(0);
    await released.ends(0, "certs", "issue", "app", "--out", "app");
    released.text = await team.file(1, "tls: { revocation: true }", "snapshot-count: 5000");
    await released.ends(0, "up", "--yes", "--accept-downtime");
    const text = readFileSync(team.onHost(0, "state", "shared.json"), "utf8");
    expect({ format: 1, ...parseSharedFile(text)?.content }).toEqual(JSON.parse(text.split("\n")[0]!));

    expect(await today.ends(1, "up", "--yes", "--accept-downtime")).toContain("snapshot-count (set to 5000)");
    today.text = released.text;
    await today.ends(0, "up", "--yes");
    await today.ends(0, "certs", "revoke", "app", "--reason", "superseded", "--yes");
    expect(await released.ends(0, "log", "--hosts")).toMatch(/revoked app/);
  });

  it("its encrypted snapshot is read with the key whose path it has recorded", async () => {
    const identity = await generateX25519Identity();
    const key = join(testFolder(), "identity");
    writeFileSync(key, `${identity}\n`, { mode: 0o600 });
    const team = await founded(
      `backup: { encrypt: { recipients: ${await identityToRecipient(identity)}, identity: ${key} } }`,
    );
    const released = team.founder;
    await team.etcdctl(["put", "saved", "before the upgrade"]);
    released.text = released.text.replace(etcdFolder(team.version), join(etcdFolder(team.version), ".."));
    await released.ends(0, "upgrade", "--to", "3.6.16", "--yes", "--accept-downtime");
    const [snapshot] = globSync(join(released.records, "snapshots", "*.db.age"));
    const today = await (await team.exported())();
    expect(await today.ends(0, "keys", "get", "saved", "--snapshot", snapshot!)).toContain("before the upgrade");
  });

  it("its record of a Compose project is read whole", async () => {
    const { recordProject } = await importBuilt<{ recordProject(records: string, project: object): Promise<void> }>(
      folder,
      "adapters/records/project-records.js",
    );
    const clusters = testFolder();
    mkdirSync(clusters, { recursive: true });
    const project = {
      scope: "host",
      name: "shop",
      directories: ["/srv/shop"],
      files: ["compose.yaml"],
      services: ["etcd"],
    };
    await recordProject(join(clusters, "shop"), project);
    expect(await recordedProjects(clusters)).toEqual(new Map([["shop", project]]));
  });
}
