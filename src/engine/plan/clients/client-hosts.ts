/** What is really on the host of each listed client, for `status` and the page. */
import type { SeenClient, UnseenClient } from "../../observe/clients/client-observation.ts";
import type { Observation } from "../../observe/observation.ts";
import type { ClientHost } from "./client-host.ts";

export const clientHostsIn = ({ clients }: Pick<Observation, "clients">): ClientHost[] | undefined =>
  clients && Object.entries(clients.hosts).map(([name, seen]) => ({ name, ...describe(seen) }));

const ofReadiness = { yes: "ready", no: "not-ready", unknown: "running" } as const;

function describe(seen: SeenClient | UnseenClient): Omit<ClientHost, "name"> {
  if (seen.state === "unknown") return seen;
  const { state, readiness, flags, loaded = flags, used } = seen;
  const end = used.certificate?.notAfter;
  const files = { endpoints: loaded?.endpoints, notAfter: end === undefined ? undefined : new Date(end).toISOString() };
  if (state !== "started") return { ...files, state: state === "absent" ? "not-installed" : "stopped" };
  // An active unit says nothing about its connection to etcd.
  if (seen.kind === "flannel" && readiness.ready === "yes") return { ...files, state: "running" };
  return { ...files, state: ofReadiness[readiness.ready], why: readiness.ready === "yes" ? undefined : readiness.why };
}
