/** The operator can reach only the jump host: neither the members' hosts nor etcd's ports. */
import { readdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Cluster } from "../harness/cluster.ts";
import { OwnUnits } from "../harness/drivers/own-units.ts";
import { recover } from "../disasters/recovering.ts";
import { partition } from "./faults.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("three hosts behind a jump host", () => {
  let lab: Lab;
  let operator: Operator;
  const members = tutorialHosts.map(({ name }) => name);
  const operatorsAddresses = [{ address: "10.64.3.1" }, { address: "10.66.3.1" }];
  const tunnels = async (): Promise<string[]> =>
    (await readdir(tmpdir())).filter((name) => name.startsWith("quorate-tunnel-"));

  beforeAll(async () => {
    lab = await createLab({ hosts: [...tutorialHosts, { name: "gate", address: "10.64.3.20" }] });
    for (const name of members) await partition(lab.host(name), operatorsAddresses);
    operator = await Operator.of(lab, { members, jump: "root@gate" });
  });
  afterAll(() => lab.destroy());

  test("form a cluster, whose members are checked through SSH", async () => {
    const before = await tunnels();
    const direct = await lab.ssh(`root@${members[0]}`, "true");
    expect(direct.code, "the hosts cannot be reached directly").not.toBe(0);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    for (const { address } of tutorialHosts) expect(up.stdout).toMatch(healthLine(address));
    const plan = await operator.quorate(["plan"]);
    expect(plan.code, said(plan)).toBe(0);
    expect(await tunnels(), "no tunnel is left open").toEqual(before);
  });

  test("report health, status and served certificates through SSH", async () => {
    const health = await operator.quorate(["health"]);
    expect(health.code, said(health)).toBe(0);
    for (const { address } of tutorialHosts) expect(health.stdout).toMatch(healthLine(address));
    const status = await operator.json<{ leader: string }>(["status"]);
    expect(members).toContain(status.leader);
    const certs = await operator.quorate(["certs", "-o", "wide"]);
    expect(certs.code, said(certs)).toBe(0);
    for (const { address } of tutorialHosts) {
      expect(certs.stdout).toContain(`https://${address}:2379`);
      expect(certs.stdout).toContain(`https://${address}:2380`);
    }
  });

  test("are in an unknown state, and not without a quorum, when the login is refused", async () => {
    const options = { members, jump: "root@gate", folder: operator.folder };
    const refused = await Operator.of(lab, { ...options, user: "nobody" });
    try {
      for (const verb of ["status", "health"])
        expect(JSON.parse((await refused.quorate([verb, "--json"])).stdout)).toMatchObject({
          verdict: { state: "unknown", causes: [{ id: "ssh-login", members }] },
        });
    } finally {
      await Operator.of(lab, options);
    }
  });

  test.each([["restore", "--yes"], recover])(
    "get their data back with `%s`, also for a login that needs sudo",
    async (...verb) => {
      const options = { members, jump: "root@gate", user: "ops", folder: operator.folder };
      const cluster = new Cluster(await OwnUnits.of(lab, options));
      await writeFile(join(operator.folder, "keys.jsonl"), `{"type":"key","key":"kept","value":"by ${verb[0]}"}\n`);
      await cluster.must("import", "keys", "keys.jsonl", "--partial", "--yes");
      await cluster.must("backup");
      await cluster.place.wipe(members.slice(1).map((name) => lab.host(name)));
      await cluster.must(...verb);
      expect((await cluster.must("export", "keys")).stdout).toContain(`by ${verb[0]}`);
      await cluster.must("plan");
    },
  );

  test("cannot be reached when the jump host rejects the login", async () => {
    const rejected = await Operator.of(lab, { members, jump: "nobody@gate" });
    const up = await rejected.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(1);
    expect(said(up)).toMatch(/E_SSH_DENIED|E_SSH_NOT_SSH|E_HOST_UNREACHABLE/);
  });
});
