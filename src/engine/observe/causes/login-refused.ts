import { specBehind, type Connection } from "../../../cluster-file/connection.js";
import type { CauseFinder } from "./cause.js";
import { certificatesInPem } from "./certificates.js";
import { namesText } from "./symptoms.js";

/** Authentication is enabled, and the user in quorate's certificate is unknown or lacks the role root. */
export const loginRefused: CauseFinder<Connection> = ({ spec, observation, client }) => {
  const refusals = spec.members.flatMap(({ name }) => {
    const endpoint = observation.etcd[name];
    return endpoint?.state === "denied" ? [{ name, why: endpoint.why }] : [];
  });
  if (refusals.length === 0) return [];
  const members = refusals.map(({ name }) => name);
  const [certificate] = certificatesInPem(client?.cert);
  const user = /^CN=(.*)$/m.exec(certificate?.subject ?? "")?.[1];
  const field = specBehind(spec) === undefined ? "" : " (`tls.client`)";
  return [
    {
      id: "login-refused",
      members,
      what: `etcd on ${namesText(members)} refuses quorate's login${user === undefined ? "" : ` as the user ${user}`}`,
      evidence: refusals.slice(0, 1).map(({ why }) => why),
      next:
        user === undefined
          ? "quorate logs in only with a client certificate: use one whose common name is a user with the role root"
          : `use the certificate of a user with the role root${field}, or create that user with this role`,
      onlyQuorate: true,
    },
  ];
};
