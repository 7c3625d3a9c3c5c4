/** What differs between the ways in which people start kube-apiserver and flanneld. README.md has the sources. */

export const operations = ["move", "ports", "renew", "rotate-ca", "restore"] as const;
export type Operation = (typeof operations)[number];

/** Where the etcd flags are. With `delivered`, the unit reads quorate's files from the start. */
export const apiServerForms = [
  "exec-start",
  "drop-in",
  "one-variable",
  "small-variables",
  "environment",
  "script",
  "sysconfig-script",
  "shell",
  "delivered",
] as const;
export const flannelForms = [...apiServerForms, "own-variables", "own-variables-drop-in"] as const;
export type Form = (typeof flannelForms)[number];

export const remoteEndpoints = ["addresses", "names", "balancer", "local-balancer"] as const;
/** These need a member on the client's host. */
export const localEndpoints = ["loopback", "localhost", "own-address"] as const;
export type Endpoints = (typeof remoteEndpoints | typeof localEndpoints)[number];

export const flannelsOwnPrefix = "/coreos.com/network";

export type Program = "kube-apiserver" | "flanneld";

export interface ClientLayout {
  readonly form: Form;
  readonly endpoints: Endpoints;
  /** Between a flag and its value. */
  readonly separator: "=" | " ";
  /** Its dependency on etcd.service. */
  readonly onEtcd: "none" | "After" | "Wants" | "Requires" | "BindsTo";
  /** `slow` has a `RestartSec=` of five seconds, and `quick` has systemd's 100 ms. */
  readonly restart: "no" | "quick" | "slow";
  readonly type: "simple" | "notify";
  readonly user: "root" | "nobody";
}

export interface Layout {
  /** `stacked` clients run on members' hosts. */
  readonly hosts: "stacked" | "apart";
  /** How `clients` names a host. The members are always named by their addresses. */
  readonly listedBy: "name" | "address";
  readonly apiServers: 1 | 2;
  readonly apiServer: ClientLayout;
  /** The dependency of kube-controller-manager.service on the API server. */
  readonly controller: "Wants" | "Requires";
  readonly flannel: ClientLayout;
  /** flanneld's own default is named nowhere. */
  readonly prefix: string;
  /** How docker.service comes to need flanneld: by `RequiredBy=` in flanneld's unit, or by a drop-in of its own. */
  readonly docker: "independent" | "required-by" | "drop-in";
  /** dockerd runs a container. Otherwise docker.service only sleeps. */
  readonly hasContainer: boolean;
  /** The operator makes the edits as soon as the clients are listed, or only when an operation prints them. */
  readonly edits: "early" | "late";
}

export interface LayoutCase {
  readonly id: string;
  readonly layout: Layout;
  readonly operations: readonly Operation[];
}

const describeClient = ({ form, endpoints, separator, onEtcd, restart, type, user }: ClientLayout): string =>
  [form, endpoints, separator === " " && "spaces", `etcd:${onEtcd}`, `restart:${restart}`, type, user]
    .filter(Boolean)
    .join(" ");

export const describeCase = ({ layout, operations: own }: LayoutCase): string =>
  [
    `${own.join("+")}, ${layout.hosts}, by ${layout.listedBy}, ${layout.edits} edits`,
    `${layout.apiServers} API: ${describeClient(layout.apiServer)} controller:${layout.controller}`,
    `flannel: ${describeClient(layout.flannel)} ${layout.prefix} docker:${layout.docker}${layout.hasContainer ? " container" : ""}`,
  ].join(" | ");
