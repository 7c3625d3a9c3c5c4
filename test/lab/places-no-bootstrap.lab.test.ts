/** Units whose owner has removed the bootstrap flags after the first start. */
import { expect } from "vitest";
import { harm, harms } from "../harness/harms.ts";
import { pidFile } from "../harness/drivers/terminals.ts";
import { Units } from "../harness/drivers/units.ts";
import { testOn } from "../harness/fixture.ts";
import { beforeFault, repair } from "../harness/repairs.ts";
import { slowlyUntil } from "../harness/drivers/containers.ts";
import { withoutBootstrapFlags } from "./set-ups/on-hosts.ts";

// The files `repairs-*` have a damaged WAL and a lost quorum without bootstrap flags.
const test = testOn(() => Units.of(withoutBootstrapFlags));

test("a member that has bootstrapped an empty cluster is no healthy one on its host, and joins again", async ({
  cluster,
  place,
}) => {
  const member = cluster.member(1);
  await beforeFault(cluster);
  await place.stop([member]);
  harms["data removed"](place.dataOf(member));
  await place.start([member]);
  await slowlyUntil("it to serve", async () => (await place.etcdctl(member, ["endpoint", "health"])).code === 0);

  const examined = await (await place.terminalOn(member)).quorate(["doctor", "--sample", "0.5"]);
  const said = examined.stdout.replace(/\s+/g, " ");
  expect(examined.code).toBe(3);
  expect(said).toContain(`${member} has bootstrapped an empty cluster`);
  expect(said).toContain("quorate doctor --fix --ssh HOST");
  await cluster.expectRepaired(await repair(cluster, "doctor --fix"));
});

test("a join during which quorate is killed is no second member, and the next run finishes it", async ({
  cluster,
  place,
}) => {
  const member = cluster.member(1);
  const host = place.hostOf(member);
  const joinUnits = "ls /run/systemd/system | grep ^quorate-join";
  const joiner = "systemctl show --property=MainPID --value quorate-join-2380";
  await beforeFault(cluster);
  await harm(place, "WAL damaged", [member]);
  cluster.terminal = await place.terminalOn(member);
  // A large database keeps it as long.
  const pause = `until pid=$(${joiner}) && [ "$(cat /proc/$pid/comm)" = etcd ]; do :; done; kill -STOP $pid`;
  const [killed] = await Promise.all([
    repair(cluster, "doctor --fix"),
    host.must(`until ${joinUnits}; do sleep 0.02; done; ${pause}; kill -9 $(cat ${pidFile})`),
  ]);
  expect(killed.code).not.toBe(0);
  expect((await cluster.run("doctor", "--sample", "0.5")).stderr).toContain("Cluster: the unit etcd ");
  await host.exec(`pid=$(${joiner}); [ $pid = 0 ] || kill -CONT $pid`);
  await slowlyUntil("the host to end the join", async () => (await host.exec(joinUnits)).code !== 0);
  await cluster.expectRepaired(await repair(cluster, "doctor --fix"));
});
