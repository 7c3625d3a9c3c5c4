/** With endpoints alone, a run locks its folder for records and takes a lease in etcd. Its journal has no copies. */
import type { Connection } from "../../cluster-file/connection.js";
import { withAdviceFor } from "../../platforms/of-cluster.js";
import type { UpkeepWorld } from "../../world/upkeep-world.js";
import { observeListed } from "../observe/observe-listed.js";
import type { Plan } from "../plan/plan.js";
import { withProvenVoters } from "../plan/stalled-voters.js";
import { isFull } from "../plan/rules/reliable-members.js";
import type { Keeper } from "./keeper.js";
import { LeaseLock } from "./lease-lock.js";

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
