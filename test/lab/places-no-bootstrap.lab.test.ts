import { expect, test } from "vitest";
import { harm, harms } from "../harness/harms.ts";
import { faultsOn, runRepair } from "../truth/catalogue/proof.ts";
import { slowlyUntil } from "./place.ts";
import { withoutBootstrapFlags } from "./set-ups/on-hosts.ts";
import { pidFile, Shell } from "./set-ups/shell.ts";

// The files `repairs-*` have a damaged WAL and a lost quorum without bootstrap flags.
const scene = faultsOn(withoutBootstrapFlags, []);

test("a member that has bootstrapped an empty cluster is no healthy one on its host, and joins again", async () => {
  const { cluster } = scene();
  const member = cluster.memberAt(1);
  await scene().expectRepaired(async () => {
    await cluster.stop([member]);
    harms["data removed"](cluster.dataOf(member));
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

test("a join during which quorate is killed is no second member, and the next run finishes it", async () => {
  const { cluster } = scene();
  const member = cluster.memberAt(1);
  const host = cluster.hostOf(member);
  const joinUnits = "ls /run/systemd/system | grep ^quorate-join";
  const joiner = "systemctl show --property=MainPID --value quorate-join-2380";
  await scene().expectRepaired(async () => {
    await harm(cluster, "WAL damaged", [member]);
    const shell = await Shell.onHostOf(cluster, 1);
    // A large database keeps it as long.
    const pause = `until pid=$(${joiner}) && [ "$(cat /proc/$pid/comm)" = etcd ]; do :; done; kill -STOP $pid`;
    const [killed] = await Promise.all([
      runRepair(shell, "doctor --fix"),
      host.must(`until ${joinUnits}; do sleep 0.02; done; ${pause}; kill -9 $(cat ${pidFile})`),
    ]);
    expect(killed).not.toBe(0);
    expect((await shell.quorate("doctor", "--sample", "0.5")).stderr).toContain("Cluster: the unit etcd ");
    await host.exec(`pid=$(${joiner}); [ $pid = 0 ] || kill -CONT $pid`);
    await slowlyUntil("the host to end the join", async () => (await host.exec(joinUnits)).code !== 0);
    return await runRepair(shell, "doctor --fix");
  }, false);
});
