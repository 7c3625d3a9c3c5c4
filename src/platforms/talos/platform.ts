/** Talos has no shell. talosctl reaches its nodes, which write etcd's settings, issue its certificates and join. */
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { stampOf } from "../plain/data.ts";
import type { Platform } from "../platform.ts";
import { isWrappedBy, memberToAsk, pathsOf, peerHostOf } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { everyOf, inTurn, joinedWord, known, line, membersText, say, type Word } from "../words.ts";

export const talos: Platform = {
  id: "talos",
  name: "Talos",
  keeps: ["versions", "settings", "certificates"],
  repairsItself: true,
  isCompactedByClients: true,
  // `EtcdClientHTTPPort` in its pkg/machinery/constants, from 1.14 on.
  httpPort: 2383,
  recognizes: ({ members }) =>
    members.some(
      (one) => isWrappedBy(one, "talos") || pathsOf(one).some((path) => path.startsWith("/system/secrets/etcd/")),
    ),
  translate,
};

const addressOf = (member: SiteMember): Word => known(peerHostOf(member), "NODE");

const onNode = (member: SiteMember, ...args: readonly Word[]): Command =>
  line("talosctl", "-n", addressOf(member), ...args);

/** @param avoids the member that must not be asked */
function onCluster(site: Site, avoids: string | undefined, ...args: readonly Word[]): Command {
  const asked = memberToAsk(site, { argv: [], avoids });
  return line("talosctl", "-n", known(asked && peerHostOf(asked), "OTHER_NODE"), "etcd", ...args);
}

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  switch (remedy.kind) {
    // Its API neither stops nor restarts etcd alone. A reboot also renews the certificates.
    case "start":
      return everyOf(site, remedy.members).map(
        (one) => say`switch the node of ${one.name} on, or run ${onNode(one, "reboot")}`,
      );
    case "restart":
    case "renew-certificates":
      return inTurn(site, remedy.members, (one) => say`run ${onNode(one, "reboot")}`);
    case "stop":
      return everyOf(site, remedy.members).map(
        (one) =>
          say`unless a later step needs the node of ${one.name}, stop it with ${onNode(one, "shutdown", "--force")}`,
      );
    case "read-log":
      return [say`read its log with ${onNode(memberAt(site, remedy.member), "logs", "etcd")}`];
    case "set-flags":
      return Object.keys(remedy.flags).every((flag) => flag.startsWith("initial-")) ? [] : undefined;
    case "change-settings":
      return [inConfiguration(site, remedy.members, "cluster.etcd.extraArgs", remedy.change)];
    case "set-version":
      return [
        inConfiguration(
          site,
          [remedy.member],
          "cluster.etcd.image",
          `name etcd ${remedy.version ?? "in the cluster's version"}`,
        ),
      ];
    case "add-certificate-address":
      return [
        inConfiguration(
          site,
          [remedy.member],
          "cluster.etcd.advertisedSubnets",
          `cover ${remedy.address ?? "that address"}`,
        ),
        { kind: "restart", members: [remedy.member] },
      ];
    case "replace-ca":
      return [inConfiguration(site, [], "cluster.etcd.ca", "put the same new CA"), say`reboot all of these nodes`];
    // Talos gives the directory to etcd's user at each start.
    case "own-data":
      return [];
    case "copy-data":
      return [copyData(memberAt(site, remedy.member), site)];
    case "set-data-aside":
      return wipe(memberAt(site, remedy.member), site);
    case "add-member":
      return [
        say`wait until ${onCluster(site, remedy.member, "members")} lists ${remedy.member}, which joins by itself`,
      ];
    case "promote-member":
      return [
        say`Talos promotes ${remedy.member} by itself: see what it waits for with ${onNode(memberAt(site, remedy.member), "service", "etcd")}`,
      ];
    case "remove-member":
      return site.access === "files" ? [remove(memberAt(site, remedy.member), site)] : undefined;
    case "replace-member": {
      const member = memberAt(site, remedy.member);
      return [
        remove({ ...member, id: remedy.id ?? member.id }, site),
        ...(remedy.isAlarmed === true ? [say`run ${onCluster(site, member.name, "alarm", "disarm")}`] : []),
        ...wipe(member, site),
        { kind: "add-member", member: member.name },
      ];
    }
    case "disarm-alarms":
      return [say`run ${onCluster(site, undefined, "alarm", "disarm")}`];
    case "defragment":
      return site.access === "files" ? inTurn(site, [], (one) => say`run ${onNode(one, "etcd", "defrag")}`) : undefined;
    case "recover":
      return fromDatabase(memberAt(site, remedy.survivor ?? "the member with the newest data"), site);
    case "restore":
      return restore(remedy.snapshot, remedy.member, site);
    default:
      return undefined;
  }
}

function inConfiguration(site: Site, names: readonly string[], field: string, change: string): Remedy {
  const edit = onNode(memberAt(site, names.length === 1 ? names.join("") : ""), "edit", "machineconfig");
  return say`with ${edit}, under ${field} of ${membersText(names)}, ${change}`;
}

function remove({ name, id }: SiteMember, site: Site): Remedy {
  const command = onCluster(site, name, "remove-member", known(id, "ID"));
  if (id !== undefined) return say`run ${command}`;
  return say`run ${command}, with the ID that ${onCluster(site, name, "members")} shows for ${name}`;
}

function copyData(member: SiteMember, site: Site): Remedy {
  const target = joinedWord("etcd-", addressOf(member), `-${stampOf(site)}`);
  return say`copy the data of ${member.name} to this machine with ${onNode(member, "cp", "/var/lib/etcd", target)}`;
}

/** Nothing can rename a directory on a node, so the copy is made on the operator's machine. */
function wipe(member: SiteMember, site: Site): Remedy[] {
  const reset = onNode(member, "reset", "--graceful=false", "--reboot", "--system-labels-to-wipe=EPHEMERAL");
  return [
    copyData(member, site),
    {
      ...say`save what else you need from /var, such as local volumes, since a reset erases that partition`,
      isOnce: true,
    },
    {
      ...say`where etcd has a partition of its own, as Talos allows from 1.14 on, add --system-labels-to-wipe=ETCD to the reset`,
      isOnce: true,
    },
    say`run ${reset}`,
  ];
}

function fromDatabase(survivor: SiteMember, site: Site): Remedy[] {
  const directory = `recovery-${stampOf(site)}`;
  return [
    say`copy the database of ${survivor.name} with ${onNode(survivor, "cp", "/var/lib/etcd/member/snap/db", directory)}`,
    ...bootstrap(survivor, { path: `${directory}/db`, hasHash: false }, site),
  ];
}

/** @param directory the node's data directory, or a copy of one on the operator's machine */
function restore(directory: string | undefined, member: string | undefined, site: Site): Remedy[] {
  const node = memberAt(site, member ?? site.members[0]?.name ?? "");
  if (directory === undefined) return bootstrap(node, { path: { blank: "SNAPSHOT" }, hasHash: true }, site);
  if (directory === "/var/lib/etcd") return fromDatabase(node, site);
  return bootstrap(node, { path: joinedWord(known(directory, "DATA_DIR"), "/member/snap/db"), hasHash: false }, site);
}

function bootstrap(
  node: SiteMember,
  { path, hasHash }: { readonly path: Word; readonly hasHash: boolean },
  site: Site,
): Remedy[] {
  const verify = line("quorate", "backup", "verify", "--snapshot", path, ...(hasHash ? [] : ["--skip-hash-check"]));
  const flags = [joinedWord("--recover-from=", path), ...(hasHash ? [] : ["--recover-skip-hash-check"])];
  return [
    say`go on only if ${verify} passes`,
    ...everyOf(site, []).flatMap((member) => wipe(member, site)),
    say`wait until ${onNode({ name: "" }, "service", "etcd")} shows Preparing on every control plane node that is left`,
    say`run ${onNode(node, "bootstrap", ...flags)}; the other nodes join by themselves`,
  ];
}
