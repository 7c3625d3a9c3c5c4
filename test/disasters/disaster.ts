/** Named disasters: tests in `test/lab/disasters-*.lab.test.ts`, of which table.test.ts makes the table in the docs. */
import { afterAll, expect, test, type TestOptions } from "vitest";
import { createLab, tutorialHosts, type Lab, type LabOptions } from "../lab/lab.ts";
import { Operator, type OperatorOptions } from "../lab/operator.ts";
import { KnownClients } from "./clients.ts";
import { Scene } from "./scene.ts";

/** Name and outcome must be string literals. A disaster must leave a cluster that is as the file says. */
type Disaster = (name: string, outcome: string, happen: (scene: Scene) => Promise<void>, options?: TestOptions) => void;

/** Files beside those of a member, which nothing may touch. */
const bystanders = "/var/lib/etcd.other /var/lib/etcd-other /etc/systemd/system/etcd-other.service /opt/other";
const describeBystanders = `stat -c '%n %s %a %U %y' ${bystanders}`;

/**
 * The disasters of one file share a lab and a cluster; after a failure, the next one gets new ones. Clients write and
 * watch throughout. Afterwards `plan` must be empty, and other files on the hosts unchanged.
 * @param cluster the cluster file; its members are the tutorial's three hosts by default
 */
export function disastersOf(
  cluster: (lab: Lab) => OperatorOptions | Promise<OperatorOptions> = () => ({}),
  labOptions: LabOptions = {},
): Disaster {
  let lab: Lab | undefined;
  let intact: Scene | undefined;
  const before = new Map<string, string>();
  afterAll(() => lab?.destroy());

  async function build(): Promise<Scene> {
    await lab?.destroy();
    lab = await createLab(labOptions);
    for (const host of lab.hosts) before.set(host.name, await host.must(`touch ${bystanders}; ${describeBystanders}`));
    const options = { members: tutorialHosts.map(({ name }) => name), ...(await cluster(lab)) };
    const scene = new Scene(lab, await Operator.of(lab, options), options);
    await scene.must("up", "--yes");
    return scene;
  }

  return (name, outcome, happen, options = {}) =>
    test(`${name}: ${outcome}`, options, async () => {
      const scene = intact ?? (await build());
      intact = undefined;
      scene.clients = new KnownClients(() => scene.operator);
      try {
        await scene.clients.start();
        await happen(scene);
      } finally {
        scene.clients.stop();
      }
      await scene.must("plan");
      for (const host of scene.lab.hosts.filter(({ isUp }) => isUp))
        expect(await host.must(describeBystanders)).toBe(before.get(host.name));
      intact = scene;
    });
}
