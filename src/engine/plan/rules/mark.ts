import { factsAbout } from "../../observe/facts.ts";
import { stateOwnerOf } from "../desired.ts";
import type { Rule } from "../request.ts";

/** Once the members serve, every host gets the member marker, which names the disk that the data is on. */
export const mark: Rule = ({ spec, clusterId }, now) => {
  const steps = spec.members
    .filter((member) => {
      const { process, marker, markedElsewhere, move } = factsAbout(now, member);
      // The observed disk is that of the cluster file, where the data is only after its move.
      return process === "up" && move === undefined && (marker !== "yes" || markedElsewhere === true);
    })
    .map((member) => ({
      kind: "mark-member" as const,
      member: member.name,
      state: member.paths.state,
      clusterId,
      mount: factsAbout(now, member).mount,
      ...stateOwnerOf(spec),
    }));
  return { title: "confirm that every member serves", steps };
};
