import { byHand } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { answering } from "./answers.ts";

/**
 * etcd keeps no trace of a request that it answers with 404. The only sign of such a client is that nobody has ever
 * written through v3. A cluster that quorate has just made is empty too, and never had clients of v2.
 */
export const v2Off: Judge = {
  id: "v2-off",
  texts: ["404 page not found", "/v2/machines", "/v2/keys"],
  cause: "the v2 API is off, as it is by default, and no client has ever written through v3",
  remedy: "make the client use v3: in Patroni, the section `etcd3` in place of `etcd`",
  judge(evidence) {
    const members = answering(evidence, ({ v2, revision }) => v2?.status === 404 && revision <= 1);
    if (members.length === 0 || evidence.verdict?.state !== "healthy" || evidence.access.kind === "cluster-file")
      return [];
    return [
      {
        members,
        symptom: "clients of the v2 API get 404",
        impact: "note",
        certainty: "certain",
        what: "the v2 API is off, and no key was ever written through v3",
        evidence: [],
        remedies: [byHand`if a client fails with 404, make it use v3 (Patroni: etcd3)`],
      },
    ];
  },
};
