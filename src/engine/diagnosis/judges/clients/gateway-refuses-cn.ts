import { byHand } from "../../../../base/errors/advice.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { Judge } from "../../finding.ts";
import { answering } from "./answers.ts";

/** Where quorate has chosen the certificate itself, it says nothing about any client's. */
export const gatewayRefusesCn: Judge = {
  id: "gateway-refuses-cn",
  texts: ["CommonName of client sending a request against gateway will be ignored"],
  cause: "with authentication, the HTTP gateway refuses every client certificate that has a CN",
  remedy: "give that client a certificate without a CN, and a user with a password",
  judge(evidence) {
    const members = answering(evidence, ({ gateway }) => gateway?.error?.includes("CommonName of client") === true);
    if (members.length === 0 || hasRepairs(evidence.access)) return [];
    return [
      {
        members,
        symptom: "clients that use HTTP, such as Patroni, get 400 with this certificate",
        impact: "note",
        certainty: "certain",
        what: "authentication is on, so the HTTP gateway refuses certificates with a CN, such as this one",
        evidence: ["a read at /v3/kv/range gets 400: CommonName of client"],
        remedies: [byHand`give clients that use HTTP a certificate without a CN, and a user with a password`],
      },
    ];
  },
};
