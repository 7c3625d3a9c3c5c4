/** The shared records, personal exports and encrypted snapshots of each release, and records that it has let part. */
import { globSync } from "node:fs";
import { expect } from "vitest";
import { parseSharedFile } from "../../src/adapters/records/shared/content.ts";
import { clientPort } from "./workspace.ts";
import { testsOf } from "./writers.ts";

const tags = { tags: ["promise/stored-data"] };
const ofTeam = testsOf("team", tags);

ofTeam("file-changed", "its personal export opens, and its later file is not taken back", {}, async (team) => {
  team.enter("bob");
  await team.must("state", "import", team.at("bob.age"), "--identity", team.at("identity"));
  expect(await team.etcdctlAt(team.target(1, "bob/.quorate/team"), "put", "by", "bob")).toBe("OK\n");
  const text = team.read("host-0/state/shared.json");
  expect({ format: 1, ...parseSharedFile(text)?.content }).toEqual(JSON.parse(text.split("\n")[0]!));

  expect(await team.ends(1, "up", "--yes", "--accept-downtime")).toContain("snapshot-count (set to 5000)");
  team.write("bob/cluster.yaml", team.read("cluster.yaml"));
  await team.must("up", "--yes");
  // Only the shared records tell bob of this certificate.
  await team.must("certs", "revoke", "app", "--reason", "superseded", "--yes");
});

ofTeam(
  "upgraded",
  "its encrypted snapshot is read with the key whose path it has recorded",
  { withoutEtcd: true },
  async (team) => {
    const [snapshot] = globSync(team.at(".quorate/team/snapshots/*.db.age"));
    team.enter("other");
    await team.must("state", "import", team.at("state.age"), "--identity", team.at("identity"));
    expect(await team.must("keys", "get", "saved", "--snapshot", snapshot!)).toContain("before the upgrade");
  },
);

testsOf("parted", tags)<{ codeOfLastRevocation: number }>(
  "parted",
  "two copies of its records learn what the other has issued and revoked, and no member restarts",
  { file: "first/cluster.yaml", gate: [] },
  async (team) => {
    expect(team.facts.codeOfLastRevocation).toBe(1);
    const processes = team.running();
    // The older copy goes first, which is the harder order.
    const operators = ["second", "first"];
    for (const operator of operators) {
      team.enter(operator);
      await team.must("up", "--yes");
    }
    expect(team.running()).toEqual(processes);

    const hasAccess = { one: false, two: true, three: false, four: true };
    for (const [name, expected] of Object.entries(hasAccess)) {
      const file = (base: string) => team.at(`issued/${name}/${base}`);
      const login = ["--cacert", file("ca.pem"), "--cert", file(`${name}.pem`), "--key", file(`${name}-key.pem`)];
      for (const port of [0, 1, 2].map(clientPort)) {
        const request = ["--command-timeout=2s", `--endpoints=https://127.0.0.1:${port}`, "endpoint", "status"];
        expect((await team.execute("etcdctl", [...login, ...request])).code === 0, `${name} at ${port}`).toBe(expected);
      }
    }
    for (const operator of operators) {
      team.enter(operator);
      await team.must("plan");
      const { certificates } = await team.json<{ certificates: { use: string; revoked?: object }[] }>("certs");
      const listed = certificates.map(({ use, revoked }) => [use.replace("client ", ""), revoked === undefined]);
      expect(Object.fromEntries(listed)).toMatchObject(hasAccess);
    }
  },
);
