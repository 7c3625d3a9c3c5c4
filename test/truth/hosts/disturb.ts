/** The disturbances that need hosts. */
import { heal, partition } from "../../lab/faults.ts";
import { nameOf, type Primitive } from "../case.ts";
import { ask, patientMs } from "../judge.ts";
import { whileStopped } from "../subject.ts";
import type { HostsSite } from "./site.ts";

export async function disturbHosts(site: HostsSite, one: Primitive): Promise<void> {
  const members = "members" in one ? one.members : [];
  const hosts = members.map((member) => site.host(member));
  const others = site.members.filter((member) => !members.includes(member)).map((member) => site.host(member));
  switch (one.kind) {
    case "change":
      if (one.change !== "force a new cluster") throw new Error(`hosts have no change "${one.change}"`);
      return whileStopped(site, members, true, () => site.setFlag(members[0]!, "force-new-cluster", "true"));
    case "power off":
      await Promise.all(hosts.map((host) => host.powerLoss()));
      return;
    case "give up": {
      const gone = members.flatMap((member) => ["--gone", nameOf(member)]);
      await site.quorate("recover", ...gone, "--yes", "--name", "trial", "--json");
      return;
    }
    case "return apart":
      await Promise.all(others.map((host) => partition(host, hosts)));
      await Promise.all(hosts.map((host) => host.boot({ awaitsUnits: false })));
      // It gives them the time to elect a leader.
      await ask(site, site.clientUrl(members[0]!), patientMs);
      return;
    case "reconnect":
      await Promise.all(others.map((host) => heal(host)));
      return;
    default:
      throw new Error(`hosts have no disturbance "${one.kind}"`);
  }
}
