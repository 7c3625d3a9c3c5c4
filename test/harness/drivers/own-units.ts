/** The driver for three hosts on which `quorate up` has built the cluster from a cluster file. */
import { expect } from "vitest";
import { ourUnits } from "../../lab/fault-places.ts";
import { createLab, type Lab, type LabOptions } from "../../lab/lab.ts";
import { Operator, type OperatorOptions } from "../../lab/operator.ts";
import { clientOptions } from "../../workload/child.ts";
import { said, type Driver } from "../place.ts";

export interface OwnUnits extends Driver {
  readonly lab: Lab;
  readonly operator: Operator;
}

/** Members that are down stay down. */
export async function ownUnits(hosts: LabOptions = {}, file: OperatorOptions = {}): Promise<OwnUnits> {
  const lab = await createLab(hosts);
  await using undo = new AsyncDisposableStack();
  undo.defer(() => lab.destroy());
  const operator = await Operator.of(lab, file);
  await operator.exits(0, ["up", "--yes"]);
  const exported = await operator.quorate(["export", "etcdctl"]);
  expect(exported.code, said(exported)).toBe(0);
  const { files } = clientOptions(exported.stdout);
  const login = [`--cacert=${files?.ca}`, `--cert=${files?.cert}`, `--key=${files?.key}`];
  const etcdctl = [`${operator.etcd}/etcdctl`, ...login, "--dial-timeout=5s", "--command-timeout=15s"];
  const members = file.members ?? lab.hosts.map(({ name }) => name);
  undo.move();
  return {
    lab,
    operator,
    members,
    words: [],
    quorate: (args, options) => operator.quorate(args, options),
    etcdctl: (member, args, input = "") =>
      lab.run([...etcdctl, `--endpoints=https://${lab.host(member).address}:2379`, ...args], { input }),
    dataOf: (member) => ourUnits.dataOf(lab.host(member)),
    whileDown: (down, work) =>
      ourUnits.whileDown(
        down.map((member) => lab.host(member)),
        work,
      ),
    objects: () =>
      Promise.all(members.map((member) => lab.host(member).must("ls /run/systemd/system /etc/systemd/system"))),
    remove: () => lab.destroy(),
  };
}
