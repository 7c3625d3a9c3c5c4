/** The final check of the listed clients. A client that was ready after its own step may have lost etcd in a later one. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { ListedClient } from "../../cluster-file/clients/listed-client.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import { deviates, notSeen, type Deviation } from "../conformance/deviation.ts";
import { observeClient } from "../observe/clients/observe-client.ts";
import type { Facts } from "../observe/facts.ts";
import type { Plan } from "../plan/plan.ts";

/** A client needs this long at most to connect to another member. */
const settlingMs = 60_000;
const pauseMs = 1_000;
const expected = "a ready client";

/** @param facts as the last step has left them @returns a deviation for each changed client that is no longer ready */
export async function lapsedClients(site: HostSite, { stages }: Plan, facts: Facts): Promise<Deviation[]> {
  const changed = stages.flatMap(({ steps }) => steps.map(({ member }) => member));
  const ready = site.spec.clients?.filter(({ name }) => changed.includes(name) && facts.clients?.[name]?.isReady) ?? [];
  const lapses = await Promise.all(ready.map((client) => lapseOf(client, site)));
  return lapses
    .filter((lapse) => lapse !== undefined)
    .map((lapse) => ({ ...lapse, ...adviceFor(site.spec, byHand`see ${quorate("status")}, and the client's log`) }));
}

async function lapseOf(client: ListedClient, site: HostSite): Promise<Deviation | undefined> {
  const { clock } = site.world;
  for (const until = clock.elapsed() + settlingMs; ; await clock.sleep(pauseMs)) {
    const seen = await observeClient(client, site);
    if (seen.state === "unknown") return notSeen(client.name, expected, seen.why);
    if (seen.state === "started" && seen.readiness.ready !== "no") return undefined;
    if (clock.elapsed() >= until)
      return deviates(client.name, expected, seen.readiness.ready === "no" ? seen.readiness.why : "it does not run");
  }
}
