/** Lets a client's host resolve the client's endpoints and the members' names, and ask each endpoint. */
import type { ClientTlsPaths, Host, HostAction } from "../../../adapters/host/host.ts";
import { isIpHost } from "../../../cluster-file/any-address.ts";
import { everyone, type Spec } from "../../../cluster-file/spec.ts";
import { hostsIn, hostsOfMember } from "./aliases.ts";
import type { SeenClient } from "./client-observation.ts";
import type { ClientDefinition } from "./client-settings.ts";

interface NetworkQuestion {
  readonly written: ClientDefinition;
  readonly tls: ClientTlsPaths;
  readonly spec: Spec;
  /** Any other endpoint is also asked which member it is. */
  readonly memberUrls: readonly string[];
}

/** @throws QuorateError E_HOST_*, E_SSH_* */
export async function askNetwork(
  host: Host,
  question: NetworkQuestion,
): Promise<Pick<SeenClient, "replies" | "addresses">> {
  const { written, tls, spec, memberUrls } = question;
  const { flags, loaded = flags, overrides } = written;
  const urls = loaded?.endpoints.filter((url) => hostsIn([url]).length > 0) ?? [];
  const identified = urls.filter((url) => !memberUrls.includes(url));
  const everyUrl = [...urls, ...(flags?.endpoints ?? []), ...overrides.flat()];
  const hosts = [...hostsIn(everyUrl), ...everyone(spec).flatMap(hostsOfMember)];
  const names = [...new Set(hosts)].filter((name) => !isIpHost(name));
  let replies: SeenClient["replies"] = {};
  let addresses: SeenClient["addresses"];
  const actions: HostAction[] = [{ do: "read-addresses", names, answer: (found) => (addresses = found) }];
  if (urls.length > 0)
    actions.push({ do: "ask-endpoints", urls, identified, tls, answer: (found) => (replies = found) });
  await host.act(actions);
  return { replies, addresses };
}

export function withMemberIds(replies: SeenClient["replies"]): Pick<SeenClient, "replies" | "answers"> {
  const ids = Object.entries(replies).flatMap(([url, reply]) =>
    reply.state === "answers" && reply.memberId !== undefined ? [[url, reply.memberId] as const] : [],
  );
  return { replies, answers: Object.fromEntries(ids) };
}
