import { count } from "../../../../base/errors/count.ts";
import { byHand, onlyIf } from "../../../../base/errors/advice.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { eventsOfLastRun, linesIn } from "../log-events.ts";
import { latestValue } from "../metrics.ts";

const defaultLimit = 1.5 * 2 ** 20;
/** etcd warns of a higher limit. */
const highestAdvised = 10 * 2 ** 20;

/** etcd refuses such a request before Raft, and logs nothing by default. It counts it with other invalid ones. */
export const requestTooLarge: Judge = {
  id: "request-too-large",
  texts: ["etcdserver: request is too large", "grpc: received message larger than max"],
  cause: "a client's write is larger than `max-request-bytes`, 1.5 MiB by default",
  remedy: "write smaller values, or raise the limit on every member",
  judge({ members }) {
    const logged = members.filter((member) => eventsOfLastRun(member, "request-too-large").length > 0);
    const counted = members.filter((member) => refusedWrites(member) > 0);
    const [member] = [...logged, ...counted];
    if (member === undefined) return [];
    const limit = Number(member.settings?.["max-request-bytes"] ?? defaultLimit) || defaultLimit;
    const flags = { "max-request-bytes": String(Math.max(highestAdvised, 2 * limit)) };
    const isLogged = logged.length > 0;
    const need = "they must be so large";
    return [
      {
        members: [],
        symptom: "some writes are refused",
        impact: "note",
        certainty: isLogged ? "certain" : "possible",
        what: `${isLogged ? "" : "perhaps "}clients send writes above the limit of ${size(limit)} (max-request-bytes)`,
        evidence: [
          isLogged
            ? `log of ${member.name}: request is too large (${linesIn(eventsOfLastRun(member, "request-too-large"))}×)`
            : `${member.name} has refused ${count(refusedWrites(member), "write")} as invalid or too large since its start`,
        ],
        test: isLogged ? undefined : 'the client gets "request is too large", or "larger than max"',
        remedies: [
          byHand`make the client split such values, or keep them elsewhere`,
          onlyIf(need, { kind: "set-flags", members: [], flags }),
          onlyIf(need, { kind: "restart", members: [] }),
        ],
      },
    ];
  },
};

/** A message above gRPC's own limit has the code of a full database, so it is not counted. */
const refusedWrites = ({ metrics }: MemberEvidence): number =>
  ["Put", "Txn"]
    .map((method) =>
      latestValue(metrics, "grpc_server_handled_total", { grpc_code: "InvalidArgument", grpc_method: method }),
    )
    .reduce<number>((sum, count = 0) => sum + count, 0);
