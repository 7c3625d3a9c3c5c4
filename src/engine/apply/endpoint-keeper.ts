/** With endpoints alone, a run locks its folder for records and takes a lease in etcd. Its journal has no copies. */
import type { Connection } from "../../cluster-file/connection.ts";
import { withAdviceFor } from "../../platforms/of-cluster.ts";
import type { UpkeepWorld } from "../../world/upkeep-world.ts";
import { observeListed } from "../observe/observe-listed.ts";
import type { Plan } from "../plan/plan.ts";
import { withProvenVoters } from "../plan/stalled-voters.ts";
import { isFull } from "../plan/rules/reliable-members.ts";
import type { Keeper } from "./keeper.ts";
import { LeaseLock } from "./lease-lock.ts";

export function endpointKeeper(spec: Connection, world: UpkeepWorld, plan: Plan): Keeper {
  return {
    async lock(holder) {
      const releaseRecords = await world.lockRecords(holder);
      const lease = new LeaseLock({ spec, world }, !isFull(plan.before));
      await lease.hold().catch(async (error: unknown) => {
        await releaseRecords();
        throw error;
      });
      return {
        observe: async () => withProvenVoters(plan.goal, { spec, world }, await observeListed(spec, world)),
        confirm: () => lease.hold().catch((error: unknown) => Promise.reject(withAdviceFor(spec, error))),
        release: () => lease.release().finally(releaseRecords),
      };
    },
  };
}
