/** k0s runs etcd as a child of its controller. It writes etcd's flags, issues its certificates, and joins by a token. */
import type { ByHand, Command, Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { restoreInPlace, stampOf } from "../plain/data.ts";
import type { Platform } from "../platform.ts";
import { isWrappedBy, pathsOf, peerHostOf } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { everyOf, inTurn, known, line, membersText, say, type Word } from "../words.ts";

const usualRoot = "/var/lib/k0s";
const unit = "k0scontroller";

export const k0s: Platform = {
  id: "k0s",
  name: "k0s",
  keeps: ["versions", "settings", "certificates"],
  repairsItself: true,
  isCompactedByClients: true,
  recognizes: ({ members }) =>
    members.some((one) => isWrappedBy(one, "k0s") || pathsOf(one).some((path) => path.startsWith(`${usualRoot}/`))),
  translate,
  etcdctl,
};

const rootOf = ({ members }: Site): string =>
  members.flatMap(({ dataDir = "" }) => /^(\/[\w./-]+)\/etcd\/?$/.exec(dataDir)?.[1] ?? [])[0] ?? usualRoot;

const withRoot = (site: Site, ...args: readonly Word[]): Command =>
  line("k0s", ...args, ...(rootOf(site) === usualRoot ? [] : ["--data-dir", rootOf(site)]));

const onController = (name: string, command: Command): ByHand => say`on the controller of ${name}, run ${command}`;

const moveAside = (name: string, path: string, site: Site): ByHand =>
  onController(name, line("mv", path, `${path}.${stampOf(site)}`));

/** Its members serve clients only on loopback. */
function etcdctl({ argv }: Command, site: Site): Command {
  const pki = `${rootOf(site)}/pki`;
  const pair = ["--cert", `${pki}/apiserver-etcd-client.crt`, "--key", `${pki}/apiserver-etcd-client.key`];
  return line(...argv, "--endpoints", "https://127.0.0.1:2379", "--cacert", `${pki}/etcd/ca.crt`, ...pair);
}

function translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  const data = `${rootOf(site)}/etcd`;
  switch (remedy.kind) {
    case "start":
    case "stop":
      return everyOf(site, remedy.members).map(({ name }) => onController(name, line("k0s", remedy.kind)));
    // A start issues the certificates again.
    case "restart":
    case "renew-certificates":
      return inTurn(
        site,
        remedy.members,
        ({ name }) => say`on the controller of ${name}, run ${line("k0s", "stop")} and ${line("k0s", "start")}`,
      );
    case "read-log":
      return [onController(remedy.member, line("journalctl", "-n", "200", "-u", unit))];
    case "set-flags":
      return Object.keys(remedy.flags).every((flag) => flag.startsWith("initial-")) ? [] : undefined;
    case "change-settings":
      return [say`under spec.storage.etcd.extraArgs in k0s.yaml of ${membersText(remedy.members)}, ${remedy.change}`];
    case "set-version":
      return [say`install for ${remedy.member} the release of k0s that the other controllers have`];
    case "add-certificate-address":
      return [
        say`set spec.storage.etcd.peerAddress in k0s.yaml of ${remedy.member} to ${remedy.address ?? "that address"}`,
        { kind: "restart", members: [remedy.member] },
      ];
    case "copy-data":
      return [onController(remedy.member, line("cp", "-a", data, `${data}.${stampOf(site)}`))];
    case "set-data-aside":
      return [moveAside(remedy.member, `${data}/member`, site)];
    case "add-member":
      return join(remedy.member, site);
    case "remove-member":
      return site.access === "files" ? [leave(memberAt(site, remedy.member), site)] : undefined;
    case "replace-member":
      return replace(remedy, site);
    case "restore":
      return remedy.snapshot === undefined ? restoreBackup(site) : restoreInPlace(remedy.snapshot, site);
    default:
      return undefined;
  }
}

const leave = (member: SiteMember, site: Site): Remedy =>
  say`on another controller that works, run ${withRoot(site, "etcd", "leave", "--peer-address", known(peerHostOf(member), "PEER_ADDRESS"))}`;

const replace = ({ member, isAlarmed }: RemedyOf<"replace-member">, site: Site): Remedy[] => [
  leave(memberAt(site, member), site),
  ...(isAlarmed === true ? [{ kind: "disarm-alarms" } as const] : []),
  { kind: "stop", members: [member] },
  { kind: "set-data-aside", member },
  { kind: "add-member", member },
];

/** Older releases ignore the token while they have the CA, and would bootstrap an empty cluster. A join fetches the CA. */
function join(name: string, site: Site): Remedy[] {
  const create = withRoot(site, "token", "create", "--role=controller", "--expiry=1h");
  const install = line("k0s", "install", "controller", "--force", "--token-file", { blank: "TOKEN_FILE" });
  return [
    say`on a controller that works, run ${create}, and save the token in a file on the controller of ${name}`,
    moveAside(name, `${rootOf(site)}/pki`, site),
    say`run ${install} there, with the other options that ${line("systemctl", "cat", unit)} shows`,
    { kind: "start", members: [name], isAwaited: true },
  ];
}

/** Its restore refuses a data directory that has any part of the backup. */
function restoreBackup(site: Site): Remedy[] {
  const name = "the member with the backup";
  return [
    say`choose an archive that k0s has made as a backup, and keep it outside of ${rootOf(site)}`,
    { kind: "stop", members: [] },
    moveAside(name, rootOf(site), site),
    say`run ${withRoot(site, "restore", { blank: "ARCHIVE" })} there`,
    { kind: "start", members: [name], isAwaited: true },
    { kind: "set-data-aside", member: "each other member" },
    { kind: "add-member", member: "each other member" },
  ];
}
