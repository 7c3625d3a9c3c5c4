import { byHand, command } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { latestValue } from "../metrics.ts";
import { countText } from "./figures.ts";

export const leakedConnections: Judge = {
  id: "leaked-connections",
  texts: ["too many open files", "80% of file descriptors are used"],
  cause: "a member has used 80 % of its file descriptors, nearly all of which are connections",
  remedy: "repair or spread the clients, or raise the limit of open files",
  judge: (evidence) =>
    evidence.members.flatMap(({ name, metrics }) => {
      const open = latestValue(metrics, "process_open_fds");
      const limit = latestValue(metrics, "process_max_fds");
      if (open === undefined || limit === undefined || limit <= 0 || open < 0.8 * limit) return [];
      return {
        members: [name],
        symptom: `${name} will soon accept no more connections`,
        what: "clients keep more connections open than its limit of open files is made for",
        impact: "risk",
        certainty: "likely",
        evidence: [`${name} has ${countText(open)} of ${countText(limit)} file descriptors open`],
        remedies: [
          byHand`list the connections of ${name} with ${command("ss", "-tnp")} where it runs, and restart the client that has the most`,
        ],
        prevent: "let each client reuse one connection, and raise etcd's limit of open files",
      };
    }),
};
