/** Who has access to the cluster. CIS stands for the CIS Kubernetes Benchmark, parts 1.1 and 2. */
import { byHand, unlessKept } from "../../../../base/errors/advice.ts";
import { keeps } from "../../../../platforms/platform.ts";
import { ofMembers, platformIn, setting, type Check, type Draft } from "../advice.ts";
import type { AdvisedMember } from "../input.ts";

const security = "etcd.io/docs, op-guide/security";
type Settings = NonNullable<AdvisedMember["settings"]>;
type Said = Omit<Draft, "member">;

const on = (settings: Settings, name: string): boolean => settings[name] === "true";
const urls = (settings: Settings, name: string): string[] =>
  (settings[name] ?? "").split(",").filter((url) => url !== "");
const isLoopback = (url: string): boolean => /^https?:\/\/(127\.[\d.]+|localhost|\[::1\])(:|\/|$)/.test(url);

const roles = [
  { role: "clients", listen: "listen-client-urls", prefix: "", auto: "auto-tls", cis: "CIS 2.1, 2.2" },
  { role: "peers", listen: "listen-peer-urls", prefix: "peer-", auto: "peer-auto-tls", cis: "CIS 2.4, 2.5" },
] as const;

export const exposure: Check = (cluster) => [
  ...roles.flatMap(({ role, listen, prefix, auto, cis }) => [
    ...spoken(cluster, (settings): Said | undefined => {
      const open = urls(settings, listen).filter((url) => url.startsWith("http://"));
      if (open.length === 0) return undefined;
      return {
        id: `plaintext-${role}`,
        severity: open.every(isLoopback) ? "note" : "critical",
        what: `listens for ${role} without TLS at ${open.join(", ")}`,
        why:
          role === "peers"
            ? "anyone who can reach it can read everything and act as a member"
            : "anyone who can reach it can read and write everything",
        do: setting("remove `tls: off` from the cluster file", "listen only with https://"),
        source: `${security}; ${cis}`,
      };
    }),
    ...spoken(cluster, (settings): Said | undefined => {
      const secured = settings[`${prefix}cert-file`] !== undefined || on(settings, auto);
      const asks = settings[`${prefix}trusted-ca-file`] !== undefined || on(settings, `${prefix}client-cert-auth`);
      if (!secured || asks) return undefined;
      return {
        id: `no-certificate-asked-of-${role}`,
        severity: "critical",
        what: `does not require a certificate from ${role}`,
        why: "connections are encrypted, but anyone may open one",
        do:
          role === "clients"
            ? setting(
                "give every client a certificate, and remove `tls.clients` from the cluster file",
                "set client-cert-auth and trusted-ca-file",
              )
            : setting("set peer-client-cert-auth and peer-trusted-ca-file"),
        source: `${security}; ${cis}`,
      };
    }),
    ...spoken(cluster, (settings): Said | undefined => {
      const half = settings[`${prefix}trusted-ca-file`] !== undefined && !on(settings, `${prefix}client-cert-auth`);
      if (!half || settings[`${prefix}cert-file`] === undefined) return undefined;
      return {
        id: `client-cert-auth-off-${role}`,
        severity: "note",
        what: `has ${prefix}trusted-ca-file without ${prefix}client-cert-auth`,
        why: "certificates are required anyway, but the benchmark asks for the flag, and without it a CN is not mapped to a user",
        do: setting(`set ${prefix}client-cert-auth`),
        source: `client/pkg/transport/listener.go; ${cis}`,
      };
    }),
    ...spoken(cluster, (settings): Said | undefined =>
      on(settings, auto)
        ? {
            id: auto,
            severity: "critical",
            what: `runs with ${auto}`,
            why: "each member generates its own certificate, which proves no identity and is never renewed",
            do: setting("give it certificates of a CA"),
            source: `${security}; CIS ${role === "peers" ? "2.6" : "2.3"}`,
          }
        : undefined,
    ),
  ]),
  ...spoken(cluster, (settings): Said | undefined => {
    const ca = settings["trusted-ca-file"];
    const narrowed =
      settings["peer-cert-allowed-cn"] !== undefined || settings["peer-cert-allowed-hostname"] !== undefined;
    if (ca === undefined || ca !== settings["peer-trusted-ca-file"] || narrowed) return undefined;
    return {
      id: "clients-open-peer-port",
      severity: keeps(platformIn(cluster), "shared CA") ? "note" : "warn",
      what: "trusts the same CA for clients and for peers",
      why: "a client's certificate opens the peer port too, and with it all data",
      do: [unlessKept("shared CA", [byHand`set peer-cert-allowed-cn, or use another CA for peers`])],
      source: `${security}; CIS 2.7`,
    };
  }),
  ...spoken(cluster, (settings): Said | undefined => {
    const isNarrowed = settings["client-cert-allowed-hostname"] !== undefined;
    if (cluster.isOpenToOutsideCa !== true || settings["trusted-ca-file"] === undefined || isNarrowed) return undefined;
    return {
      id: "ca-opens-client-port",
      severity: "warn",
      what: "accepts every client certificate of the supplied CA, and authentication is off",
      why: "whoever has a certificate of that CA, for any service, can read and write all keys",
      do: setting("give each client a user under `auth` in the cluster file", "enable authentication"),
      source: `${security}; CIS 2.7`,
    };
  }),
  ...ofMembers(cluster, ({ name, settings }): Said | undefined => {
    const user = cluster.serverUsers?.[name];
    if (user === undefined || settings?.["enable-grpc-gateway"] === "false") return undefined;
    return {
      id: "gateway-as-member",
      severity: "warn",
      what: `has a server certificate with the name of the user ${user}, who has rights`,
      why: "a request to the HTTP gateway can count as that certificate, so a client's certificate without a CN gets these rights",
      do: "give the member a server certificate whose name is no user, or set enable-grpc-gateway to false",
      source: "etcd-io/etcd#23150",
    };
  }),
  ...(cluster.keysWithFullAccess ?? []).map((name): Draft => ({
    id: "client-has-full-access",
    severity: "warn",
    member: undefined,
    what: `the certificate ${name} can read and write all keys, since authentication is off`,
    why: "every host that has a copy of its key can read Kubernetes' Secrets",
    do: "give each client a user under `auth` in the cluster file, and enable authentication (docs/clients.md)",
    source: security,
  })),
  ...spoken(cluster, (settings): Said | undefined =>
    on(settings, "peer-skip-client-san-verification") || on(settings, "experimental-peer-skip-client-san-verification")
      ? {
          id: "peer-names-unchecked",
          severity: "warn",
          what: "does not compare a peer's certificate with its address",
          why: "any holder of a peer certificate can come from anywhere",
          do: setting("list the addresses in the certificates, and remove the setting"),
          source: security,
        }
      : undefined,
  ),
  ...spoken(cluster, (settings): Said | undefined => {
    const open = urls(settings, "listen-metrics-urls").filter((url) => url.startsWith("http://") && !isLoopback(url));
    if (open.length === 0) return undefined;
    return {
      id: "metrics-open",
      severity: "note",
      what: `shows its metrics without TLS at ${open.join(", ")}`,
      why: "they show names, sizes and load to anyone who can reach them",
      do: "restrict them to the monitoring system with a firewall",
      source: security,
    };
  }),
];

function spoken(cluster: Parameters<Check>[0], speaks: (settings: Settings) => Said | undefined): Draft[] {
  return ofMembers(cluster, ({ settings }) => (settings === undefined ? undefined : speaks(settings)));
}
