/** What is really on the host of each listed client, for `status` and the page. */
import type { SeenClient, UnseenClient } from "../../observe/clients/client-observation.js";
import type { Observation } from "../../observe/observation.js";

export interface ClientHost {
  /** Such as "kubeadm on cp1". */
  readonly name: string;
  /** running: it does not say whether it is ready. unknown: its host does not answer. */
  readonly state: "ready" | "running" | "not-ready" | "stopped" | "not-installed" | "unknown";
  /** Why it is not known to be ready. */
  readonly why?: string | undefined;
  /** Those of its process, or else of its next start; undefined when they are unknown. */
  readonly endpoints?: readonly string[] | undefined;
  /** When the certificate that it uses expires, ISO 8601. */
  readonly notAfter?: string | undefined;
}

export const clientHostsIn = ({ clients }: Pick<Observation, "clients">): ClientHost[] | undefined =>
  clients && Object.entries(clients.hosts).map(([name, seen]) => ({ name, ...describe(seen) }));

const ofReadiness = { yes: "ready", no: "not-ready", unknown: "running" } as const;

function describe(seen: SeenClient | UnseenClient): Omit<ClientHost, "name"> {
  if (seen.state === "unknown") return seen;
  const { state, readiness, flags, loaded = flags, used } = seen;
  const end = used.certificate?.notAfter;
  const files = { endpoints: loaded?.endpoints, notAfter: end === undefined ? undefined : new Date(end).toISOString() };
  if (state !== "started") return { ...files, state: state === "absent" ? "not-installed" : "stopped" };
  return { ...files, state: ofReadiness[readiness.ready], why: readiness.ready === "yes" ? undefined : readiness.why };
}
