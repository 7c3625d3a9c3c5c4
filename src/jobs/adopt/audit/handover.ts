/** Advice that applies only when quorate adopts a cluster that it did not create. */
import type { Advice } from "../../../engine/diagnosis/advice/advice.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import {
  dataFolderOf,
  nameOf,
  valueOf,
  walFolderOf,
  type InspectedMember,
} from "../../connect/discovery/discovered-member.ts";
import { leafOf } from "../../connect/discovery/member-certificates.ts";
import { isIgnored } from "../../../engine/observe/settings-in-force.ts";
import { urlsIn } from "../../../engine/observe/settings/urls.ts";
import { versionAtNextStart } from "../../../base/versions/next-start.ts";
import { lineOf } from "../../../base/versions/versions.ts";
import { isDefault } from "../../../engine/observe/defaults.ts";
import type { Flags } from "../../../engine/observe/flags.ts";

type Said = Omit<Advice, "member">;

export function handover(members: readonly InspectedMember[], spec: Spec): Advice[] {
  const advice = [
    ...each(members, pending),
    ...each(members, otherVersionOnDisk),
    ...each(members, (member) => otherOwners(member, spec)),
    ...each(members, dropIns),
    ...each(members, logFile),
    ...each(members, unsetVariables),
    ...each(members, ignoredVariables),
    ...(spec.tls === undefined ? [] : [...each(members, plainListener), sharedCertificate(members, spec)]),
    spec.tls?.anyPeer === true ? peersByAnyName : undefined,
    spec.token === "etcd-cluster" ? defaultToken : undefined,
  ];
  return advice.filter((one) => one !== undefined);
}

type Check = (member: InspectedMember) => Said | undefined | readonly Said[];

const each = (members: readonly InspectedMember[], check: Check): Advice[] =>
  members.flatMap((member) => [check(member) ?? []].flat().map((said) => ({ ...said, member: nameOf(member) })));

/** An etcd that runs as root can use any user's files, which it cannot under quorate's unit. */
function otherOwners({ dataOwners = [], flags }: InspectedMember, { service }: Spec): Said | undefined {
  const folders = [dataFolderOf(flags), walFolderOf(flags)].filter((path) => path !== undefined);
  const others = dataOwners.filter((owner) => owner !== service.user);
  if (others.length === 0) return undefined;
  const chown = `chown -RH ${adviceWord(service.user)}:${adviceWord(service.group)} ${folders.map(adviceWord).join(" ")}`;
  return {
    id: "data-owner",
    severity: "warn",
    what: `it runs as ${service.user}, and files of its data belong to ${others.join(" and ")}`,
    why: "under quorate's unit it could not use them, so the first change is refused (E_DATA_OWNER)",
    do: `run \`${chown}\` as root on its host; etcd may keep running`,
    source: "systemd.exec(5)",
  };
}

function dropIns({ supervisor }: InspectedMember): Said | undefined {
  const paths = supervisor.kind === "unit" ? supervisor.fact.dropIns : [];
  if (paths.length === 0) return undefined;
  return {
    ...{ id: "drop-ins", severity: "warn", what: `its unit has drop-ins: ${paths.join(", ")}` },
    why: "the first change sets them aside, since systemd would apply them to quorate's unit too",
    ...{ do: "check that the cluster file covers them, and recreate what it cannot", source: "systemd.unit(5)" },
  };
}

function logFile({ supervisor }: InspectedMember): Said | undefined {
  const path =
    supervisor.kind === "unit" ? /^(?:append|file|truncate):(.+)/.exec(supervisor.fact.output)?.[1] : undefined;
  if (path === undefined) return undefined;
  return {
    ...{ id: "log-file", severity: "note", what: `systemd writes its log to ${path}` },
    why: "quorate's unit writes to the journal, from the first change on",
    ...{ do: "to keep a file, name it in `log-outputs` under `etcd.settings`", source: "systemd.exec(5)" },
  };
}

const unsetVariables = ({ unset }: InspectedMember): Said[] =>
  unset.map((name) => ({
    ...{ id: "variable-unset", severity: "warn", what: `its unit names $${name}, and nothing sets it` },
    why: "systemd expands it to nothing, and etcd uses its default",
    ...{ do: "check that its environment file exists", source: "systemd.service(5)" },
  }));

const ignoredVariables = ({ flags, version }: InspectedMember): Said[] =>
  Object.entries(flags)
    .filter(([name, { source }]) => source === "environment" && isIgnored(name, version))
    .map(([name]) => ({
      ...{ id: "variable-ignored", severity: "warn", what: `its environment says ${name}` },
      why: `etcd ${version} does not know it and silently ignores it, so it is not in the file`,
      ...{ do: "look up what replaced it, and remove the variable", source: "etcd CHANGELOG" },
    }));

function plainListener({ flags }: InspectedMember): Said | undefined {
  const open = urlsIn(valueOf(flags, "listen-client-urls")).filter(
    ({ scheme, host }) => scheme === "http" && isLoopback(host),
  );
  if (open.length === 0) return undefined;
  return {
    ...{ id: "plain-listener", severity: "warn", what: "listens without TLS as well, on loopback" },
    why: "any user with a shell on the host has full access; the first change ends that",
    ...{ do: "move clients that use http there to https before the first change", source: "CIS 2.1" },
  };
}

function sharedCertificate(members: readonly InspectedMember[], spec: Spec): Advice | undefined {
  const prints = new Set(members.map((member) => leafOf(member, "client")?.fingerprint256));
  if (members.length < 2 || prints.size > 1 || prints.has(undefined)) return undefined;
  const stays = spec.tls?.supplied !== undefined;
  return {
    ...{ id: "shared-certificate", severity: "warn", what: "all members have the same certificate and key" },
    why: "a key that leaks from one host is valid for all members",
    do: stays
      ? "give the CA's key with `--ca-key`, so that every member gets its own"
      : "nothing; the first change gives every member its own",
    source: "etcd.io/docs, op-guide/security",
  };
}

const peersByAnyName: Advice = {
  ...{ id: "peers-by-any-name", severity: "note", what: "the file lets any certificate of the CA open the peer port" },
  why: "this is the current state, and the first member that changes must still accept the certificates of the others",
  do: "remove `tls.peers` from the file once every member has quorate's certificates",
  source: "quorate",
};

const defaultToken: Advice = {
  ...{ id: "default-token", severity: "note", what: "the cluster has etcd's default token" },
  why: "another cluster that is formed with the same addresses would have the same cluster ID",
  do: "nothing now; give a new cluster its own token",
  source: "etcd.io/docs, op-guide/failures",
};

/** An update of the host's packages replaces the program, and leaves the process alone. */
export function otherVersionOnDisk({
  version,
  versionOnDisk,
}: Pick<InspectedMember, "version" | "versionOnDisk">): Said | undefined {
  const change = versionAtNextStart(version, versionOnDisk);
  if (change === undefined) return undefined;
  return {
    id: "next-start-upgrades",
    severity: change.isOtherMinor ? "critical" : "note",
    what: `runs etcd ${version}, and ${change.clause}`,
    why: "its unit starts the program that is on the disk now, also after a crash or a reboot",
    do: change.isSupported
      ? `take a backup and restart one member at a time, or put etcd ${version} back`
      : `put etcd ${version} back`,
    source: "quorate",
  };
}

/** Reports settings that were changed in the files after etcd started: the next start applies them. */
export function pending({ written, flags, process, version }: InspectedMember): Omit<Advice, "member"> | undefined {
  if (written === undefined || process === undefined) return undefined;
  const line = lineOf(version);
  const value = (side: Flags, name: string): string => {
    const said = valueOf(side, name) ?? "";
    return isDefault(line, name, said) ? "" : said;
  };
  const names = [...new Set([...Object.keys(written), ...Object.keys(flags)])].filter((name) => {
    // Only systemd can replace the specifiers that are left, so such values are not compared.
    const later = value(written, name);
    return later !== value(flags, name) && !/%[A-Za-z]/.test(later) && name !== "config-file";
  });
  // etcd reads its configuration file only when it starts, so a newer file does not show what it runs with.
  const isUnknown = process.hasNewerFile === true;
  if (names.length === 0 && !isUnknown) return undefined;
  const differences = names.map(
    (name) => `${name} ${value(flags, name) || "not given"}, on disk ${value(written, name) || "not given"}`,
  );
  return {
    ...{ id: "pending-change", severity: "critical" },
    what: isUnknown
      ? "its configuration file was changed after it had started, so its settings are not known for certain"
      : `runs with other settings than its files say: ${differences.join("; ")}`,
    why: "any restart changes how it behaves",
    ...{ do: "find out which settings are intended, and check that the cluster file has them", source: "quorate" },
  };
}
