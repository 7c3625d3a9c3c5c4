import { byHand, command, onlyIf, quorate, withBlank } from "../../../../base/errors/advice.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { Ending } from "./ending.ts";

/** etcdctl 3.4 leaves the old members in the database, from which etcd 3.6 reads its member list. */
export const memberUnknown: Ending = {
  id: "member-unknown",
  texts: ["failed to update; member unknown"],
  cause: "the database lists other members than the WAL, as after etcdctl 3.4 has restored a snapshot for etcd 3.6",
  remedy: "restore that snapshot again with `quorate restore --snapshot FILE`",
  explain: ({ evidence, member }) => {
    const restore = hasRepairs(evidence.access)
      ? byHand`run ${withBlank(quorate("restore", "--snapshot", "FILE"))} with the same snapshot`
      : byHand`run ${withBlank(command("quorate", "restore", "--snapshot", "FILE", "--ssh", "HOST"))} with the same snapshot, and with --ssh for every host`;
    return {
      clause: "its database lists other members than its WAL",
      what: `the database of ${member.name} lists other members than its WAL, as after a restore with an etcdctl that is older than etcd`,
      certainty: "likely",
      remedies: [onlyIf("the data was just restored", restore)],
      prevent: "restore with the etcdutl of the members' version",
    };
  },
};
