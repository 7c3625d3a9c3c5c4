/** Named disasters: tests in `test/lab/disasters-*.lab.test.ts`, of which table.test.ts makes the table in the docs. */
import { expect, type TestOptions } from "vitest";
import type { Cluster } from "../harness/cluster.ts";
import { OwnUnits } from "../harness/drivers/own-units.ts";
import { testOn } from "../harness/fixture.ts";
import { createLab, tutorialHosts, type Lab, type LabOptions } from "../lab/lab.ts";
import type { OperatorOptions } from "../lab/operator.ts";
import { KnownClients } from "./clients.ts";

type Happen = (cluster: Cluster<OwnUnits>, place: OwnUnits) => Promise<void>;

/** Name and outcome must be string literals. A disaster must leave a cluster that is as the file says. */
type Disaster = (name: string, outcome: string, happen: Happen, options?: TestOptions) => void;

/** Files beside those of a member, which nothing may touch. */
const bystanders = "/var/lib/etcd.other /var/lib/etcd-other /etc/systemd/system/etcd-other.service /opt/other";
const describeBystanders = `stat -c '%n %s %a %U %y' ${bystanders}`;

/**
 * Clients write and watch throughout each disaster. Afterwards `plan` must be empty, and other files on the hosts
 * unchanged.
 * @param fileOf the cluster file; its members are the tutorial's three hosts by default
 */
export function disastersOf(
  fileOf: (lab: Lab) => OperatorOptions | Promise<OperatorOptions> = () => ({}),
  labOptions: LabOptions = {},
): Disaster {
  const before = new Map<string, string>();

  async function open(): Promise<OwnUnits> {
    const lab = await createLab(labOptions);
    for (const host of lab.hosts) before.set(host.name, await host.must(`touch ${bystanders}; ${describeBystanders}`));
    return OwnUnits.up(lab, { members: tutorialHosts.map(({ name }) => name), ...(await fileOf(lab)) });
  }

  const test = testOn(open, { isReplacedAfterFailure: true });
  return (name, outcome, happen, options = {}) =>
    test(`${name}: ${outcome}`, options, async ({ cluster, place }) => {
      place.clients = new KnownClients(() => place.operator);
      try {
        await place.clients.start();
        await happen(cluster, place);
      } finally {
        place.clients.stop();
      }
      await cluster.must("plan");
      for (const host of place.lab.hosts.filter(({ isUp }) => isUp))
        expect(await host.must(describeBystanders)).toBe(before.get(host.name));
    });
}
