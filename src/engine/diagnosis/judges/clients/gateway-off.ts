import { namesText, onlyIf } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { answering } from "./answers.ts";

export const gatewayOff: Judge = {
  id: "gateway-off",
  texts: ["404 page not found", "/v3/cluster/member/list"],
  cause: "the HTTP gateway is off; with `--config-file`, 3.4 leaves it off unless the file says otherwise",
  remedy: "`enable-grpc-gateway: true`",
  judge(evidence) {
    const members = answering(evidence, ({ gateway }) => gateway?.status === 404);
    if (members.length === 0) return [];
    return [
      {
        members,
        symptom: "clients that use HTTP, such as Patroni, get 404",
        impact: "note",
        certainty: "certain",
        what: `the HTTP gateway of ${namesText(members)} is off`,
        evidence: ["a read at /v3/kv/range gets 404, and gRPC is answered"],
        remedies: [
          onlyIf("a client needs it", { kind: "set-flags", members, flags: { "enable-grpc-gateway": "true" } }),
          onlyIf("a client needs it", { kind: "restart", members }),
        ],
      },
    ];
  },
};
