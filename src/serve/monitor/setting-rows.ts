/** The values of a cluster file or a connection that the page shows. */
import type { Connection } from "../../cluster-file/connection.ts";
import { isLocalCluster } from "../../cluster-file/local-cluster.ts";
import { renews } from "../../cluster-file/maintenance.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { withoutLogins } from "./problems.ts";
import type { ClusterState } from "./state.ts";

/** Only chosen fields, since others may hold secrets. */
export function settingsOf(spec: Spec): ClusterState["settings"] {
  const { platform, members, etcd, tls, service, auth, backup, clients, maintenance, stateDir } = spec;
  return settingRows({
    ...Object.fromEntries(members.flatMap(memberRows)),
    "etcd.version": etcd.version,
    ...Object.fromEntries(Object.entries(etcd.settings).map(([name, value]) => [`etcd.settings.${name}`, value])),
    ...(platformKeeps(spec, "settings")
      ? { hosts: platform }
      : {
          hosts: isLocalCluster({ members }) ? "local" : "ssh",
          tls: tls === undefined ? "off" : "on",
          "tls.algorithm": tls?.algorithm,
          "service.user": service.user,
        }),
    "auth.enabled": auth?.enabled,
    "auth.users": listOf(Object.keys(auth?.users ?? {})),
    "auth.roles": listOf(Object.keys(auth?.roles ?? {})),
    clients: listOf(clients?.map(({ name }) => name)),
    "backup.to": listOf(backup?.to.map(({ url }) => url)),
    "backup.verify": backup?.verify,
    "backup.archive": backup?.archive,
    "backup.encrypt": backup && (backup.recipients.length > 0 || backup.passphraseFile !== undefined),
    "maintenance.window": maintenance?.window,
    "maintenance.zone": maintenance?.zone,
    "maintenance.renew": platformKeeps(spec, "certificates") ? undefined : renews(spec) || maintenance?.renew,
    "heal.mode": spec.heal?.mode,
    "heal.spares": listOf(spec.heal?.spares.map(({ name }) => name)),
    state: stateDir,
  });
}

const memberRows = ({ name, address, zone, paths }: MemberSpec): [string, string | undefined][] => [
  [`members.${name}.address`, address],
  [`members.${name}.zone`, zone],
  [`members.${name}.paths.data`, paths.data],
];

const listOf = (names: readonly string[] = []): string | undefined => names.join(", ") || undefined;

export const connectionSettingsOf = (connection: Connection | undefined): ClusterState["settings"] =>
  settingRows({
    endpoints: connection?.members.map(({ client }) => client.url).join(", ") || undefined,
    kube: connection?.sought?.kube,
    container: connection?.sought?.container?.join(", "),
    cacert: connection?.login?.ca,
    cert: connection?.login?.cert,
    user: connection?.login?.user?.name,
    "heal.mode": connection?.heal?.mode,
    state: connection?.records,
  });

const settingRows = (values: Readonly<Record<string, string | boolean | undefined>>): ClusterState["settings"] =>
  Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name, value: withoutLogins(String(value)) }],
  );
