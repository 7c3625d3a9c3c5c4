/** Whether the members that were to be removed have left the member list, and the others still have a quorum. */
import type { Connection } from "../../cluster-file/connection.ts";
import { servingIn, type ListedObservation } from "../observe/observation.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";
import type { Evidence, Expectation } from "./expectation.ts";

export function removalDeviations({ goneIds = [] }: Expectation<Connection>, { observation }: Evidence): Deviation[] {
  const { etcd, listed }: ListedObservation = observation;
  // A member that is cut off keeps its old list, and answers no linearizable read.
  const current = servingIn(etcd).filter(({ name, listing }) => listing && listed?.reading.includes(name) !== false);
  if (current.length === 0)
    return [transient(notSeen(undefined, "a quorum", "no member answers a linearizable read and lists the members"))];
  return current.flatMap(({ name, listing }) =>
    goneIds
      .filter((gone) => listing?.members.some(({ id }) => id === gone))
      .map((gone) => transient(deviates(name, `a member list without ${gone}`, "one that has it"))),
  );
}
