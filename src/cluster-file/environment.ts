/** The tutorial's environment variables → the part of a draft that they define. */
import { QuorateError, QuorateErrors } from "../base/errors/errors.ts";
import { parseAddress } from "./address.ts";
import type { Draft, DraftMember } from "./draft.ts";
import { canonical, splitUrl, type Url } from "./resolve/endpoint.ts";

/** The variables that show that a shell has the tutorial's environment. */
export const tutorialVariables = [
  "NODE_NAME",
  "NODE_IP",
  "NODE_IPS",
  "ETCD_NODES",
  "ETCD_ENDPOINTS",
  "FLANNEL_ETCD_PREFIX",
  "CLUSTER_CIDR",
  "SERVICE_CIDR",
] as const;

/** The only variables that are read. None of them holds a secret. */
export const readVariables = [...tutorialVariables, "NODE_NAMES", "ETCD_DATA_DIR", "ETCD_WAL_DIR"] as const;

type Name = (typeof readVariables)[number];
export type TutorialEnvironment = { readonly [K in Name]?: string | undefined };
export type PartialDraft = { [K in keyof Draft]?: Draft[K] | undefined } & { members?: DraftMember[] };

/**
 * @param where source to name in problems: the file's path, or "the environment".
 * @param needsMembers nothing else names members, so ETCD_ENDPOINTS may. Many shells have it for another cluster.
 * @returns undefined when the variables name no member.
 * @throws QuorateErrors E_ENVIRONMENT with all problems.
 */
export function readEnvironment(
  variables: TutorialEnvironment,
  where: string,
  needsMembers: boolean = false,
): PartialDraft | undefined {
  const problems: QuorateError[] = [];
  const report = (name: Name, message: string, found: string, expected: string): void => {
    problems.push(new QuorateError("E_ENVIRONMENT", { subject: name, text: message }, { where, found, expected }));
  };
  const nodes = words(variables.ETCD_NODES).flatMap((entry) => node(entry, report));
  const endpoints = words(variables.ETCD_ENDPOINTS).flatMap((entry) => url("ETCD_ENDPOINTS", entry, report));
  // In many files, NODE_IPS has the workers or all machines, so etcd's own variables come first.
  const hasEndpoints = endpoints.length > 0 && (needsMembers || words(variables.NODE_IPS).length > 0);
  const members =
    nodes.length > 0
      ? nodes.map(({ name, host, port }) => member(name, host, port, endpoints))
      : hasEndpoints
        ? membersAt(endpoints, variables, report)
        : membersOfNodes(variables, endpoints, report);
  if (members.length === 0 && problems.length === 0) return undefined;
  if (nodes.length > 0) checkOwnNode(variables, members, report);
  const schemes = new Set([...nodes, ...endpoints].map((each) => each.scheme));
  if (schemes.size > 1)
    report(
      nodes.length > 0 ? "ETCD_NODES" : "ETCD_ENDPOINTS",
      "http and https are mixed",
      [...schemes].join(", "),
      "one scheme",
    );
  if (problems.length > 0) throw new QuorateErrors(problems);
  return { members, ...(schemes.has("http") ? { tls: "off" as const } : {}), ...settingsOf(variables) };
}

/** What the variables say besides the members. */
export function settingsOf(variables: TutorialEnvironment): Pick<PartialDraft, "consumers" | "paths"> {
  const { ETCD_DATA_DIR: data, ETCD_WAL_DIR: wal } = variables;
  // Not `wal-dir`: etcd could not create that on a new host, where its parent folder belongs to root.
  const paths = { ...(data ? { data } : {}), ...(wal ? { wal } : {}) };
  return { ...consumersOf(variables), ...(data || wal ? { paths } : {}) };
}

type Say = (name: Name, message: string, found: string, expected: string) => void;

function node(entry: string, report: Say): (Url & { name: string })[] {
  const [, name = "", text = ""] = /^([^=]*)=(.*)$/.exec(entry) ?? [];
  if (name === "" || text === "") {
    report(
      "ETCD_NODES",
      `${JSON.stringify(entry)} is not NAME=URL`,
      entry,
      "for example etcd-host0=https://10.64.3.7:2380",
    );
    return [];
  }
  return url("ETCD_NODES", text, report).map((each) => ({ name, ...each }));
}

function url(variable: Name, text: string, report: Say): Url[] {
  const found = splitUrl(text);
  if (found !== undefined && /^https?$/.test(found.scheme) && found.host !== "" && found.port > 0) return [found];
  report(variable, `${JSON.stringify(text)} is not a URL with a port`, text, "for example https://10.64.3.7:2380");
  return [];
}

function member(name: string, host: string, peerPort: number, endpoints: readonly Url[]): DraftMember {
  const client = endpoints.find((each) => each.host === canonical(host))?.port ?? 2379;
  return {
    name,
    address: host,
    ...(client === 2379 ? {} : { client: { port: String(client) } }),
    ...(peerPort === 2380 ? {} : { peer: { port: String(peerPort) } }),
  };
}

/** The tutorial calls its hosts etcd-host0, etcd-host1 and so on. */
function nameOf(variables: TutorialEnvironment, ip: string, index: number): string {
  return variables.NODE_IP === ip && variables.NODE_NAME !== undefined && variables.NODE_NAME !== ""
    ? variables.NODE_NAME
    : `etcd-host${index}`;
}

/** The names of NODE_NAMES by address. They belong to NODE_IPS or, without that, to these addresses. */
function namesByAddress(variables: TutorialEnvironment, others: readonly string[], report: Say): Map<string, string> {
  const ips = words(variables.NODE_IPS).map(canonical);
  const addresses = ips.length > 0 ? ips : others;
  const names = words(variables.NODE_NAMES);
  if (names.length > 0 && addresses.length > 0 && names.length !== addresses.length)
    report(
      "NODE_NAMES",
      `has ${names.length} names for ${addresses.length} addresses`,
      names.join(" "),
      `one name for each of ${ips.length > 0 ? "NODE_IPS" : "ETCD_ENDPOINTS"}`,
    );
  return new Map(names.map((name, index) => [addresses[index] ?? "", name]));
}

function membersAt(endpoints: readonly Url[], variables: TutorialEnvironment, report: Say): DraftMember[] {
  const names = namesByAddress(
    variables,
    endpoints.map(({ host }) => host),
    report,
  );
  return endpoints.map((one, index) =>
    member(names.get(one.host) ?? nameOf(variables, one.host, index), one.host, 2380, [one]),
  );
}

function membersOfNodes(variables: TutorialEnvironment, endpoints: readonly Url[], report: Say): DraftMember[] {
  const names = namesByAddress(variables, [], report);
  return words(variables.NODE_IPS).map((ip, index) => {
    if (parseAddress(ip).kind === "wrong")
      report("NODE_IPS", `${ip} is not an address`, ip, "IP addresses with spaces between");
    return member(names.get(canonical(ip)) ?? nameOf(variables, ip, index), ip, 2380, endpoints);
  });
}

/** Checks that NODE_NAME and NODE_IP are a member of ETCD_NODES, unless they are a machine without etcd. */
function checkOwnNode(variables: TutorialEnvironment, members: readonly DraftMember[], report: Say): void {
  const { NODE_NAME: name, NODE_IP: ip } = variables;
  const self = members.find((each) => each.name === name);
  const isWorker = ip !== undefined && ip !== "" && members.every(({ address }) => address !== canonical(ip));
  if (name && self === undefined && !isWorker)
    report("NODE_NAME", `${name} is not in ETCD_NODES`, name, members.map((each) => each.name).join(", "));
  if (name && ip && self !== undefined && self.address !== canonical(ip))
    report("NODE_IP", `${name} is ${self.address} in ETCD_NODES`, ip, self.address ?? "");
}

function consumersOf({
  FLANNEL_ETCD_PREFIX: prefix,
  CLUSTER_CIDR: cluster,
  SERVICE_CIDR: service,
}: TutorialEnvironment): Pick<PartialDraft, "consumers"> {
  const consumers = {
    ...(prefix ? { "flannel-prefix": prefix } : {}),
    ...(cluster ? { "cluster-cidr": cluster } : {}),
    ...(service ? { "service-cidr": service } : {}),
  };
  return Object.keys(consumers).length === 0 ? {} : { consumers };
}

const words = (text = ""): string[] => text.split(/[\s,]+/).filter((each) => each !== "");
