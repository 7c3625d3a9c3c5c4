import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { faultsOn, runRepair } from "../truth/catalogue/proof.js";
import { slowlyUntil } from "./place.js";
import { withoutBootstrapFlags } from "./set-ups/on-hosts.js";
import { Shell } from "./set-ups/shell.js";

const scene = faultsOn(withoutBootstrapFlags, ["a damaged WAL", "a lost quorum"]);

test("a member that has bootstrapped an empty cluster is no healthy one on its host, and joins again", async () => {
  const { cluster } = scene();
  const member = cluster.memberAt(1);
  await scene().expectRepaired(async () => {
    await cluster.stop([member]);
    rmSync(join(cluster.dataOf(member), "member"), { recursive: true });
    await cluster.start([member]);
    await slowlyUntil("it to serve", async () => (await cluster.etcdctl(member, ["endpoint", "health"])).code === 0);

    const examined = await (await Shell.onHostOf(cluster, 1)).quorate("doctor", "--sample", "0.5");
    const said = examined.stdout.replace(/\s+/g, " ");
    expect(examined.code).toBe(3);
    expect(said).toContain(`${member} has bootstrapped an empty cluster`);
    expect(said).toContain("quorate doctor --fix --ssh HOST");
    return await runRepair(Shell.ofOperator(cluster), "doctor --fix");
  }, false);
});
