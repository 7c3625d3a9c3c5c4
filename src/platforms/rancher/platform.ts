/** k3s and RKE2, which share their code. They write etcd's settings, issue its certificates and add its members. */
import type { ByHand, Command, Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { stampOf } from "../plain/data.ts";
import { leaveCluster } from "../plain/members.ts";
import { byPreset } from "../plain/platform.ts";
import type { Platform } from "../platform.ts";
import { isInContainer, isWrappedBy, memberToAsk, pathsOf, peerHostOf } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { inStaticPod } from "../static-pod.ts";
import { everyOf, inTurn, joinedWord, known, line, membersText, say, type Word } from "../words.ts";
import { layoutOf, type Layout, type Program } from "./layout.ts";
import { recover, restore } from "./new-cluster.ts";

const platformOf = (program: Program, name: string): Platform => ({
  id: program,
  name,
  keeps: ["versions", "settings", "certificates"],
  repairsItself: true,
  takesSnapshots: true,
  isCompactedByClients: true,
  recognizes: ({ members }) =>
    members.some(
      (one) =>
        isWrappedBy(one, program) || pathsOf(one).some((path) => path.startsWith(`/var/lib/rancher/${program}/`)),
    ),
  translate: (remedy, site) => translate(remedy, site, layoutOf(site, program)),
  etcdctl: (command, site) => etcdctl(command, site, layoutOf(site, program)),
});

export const k3s = platformOf("k3s", "k3s");
export const rke2 = platformOf("rke2", "RKE2");

/** k3s has no etcdctl, and any server's login works at every member. RKE2 has one in each member's pod. */
function etcdctl(command: Command, site: Site, { program, root }: Layout): Command {
  const member = memberToAsk(site, command);
  const host = member && peerHostOf(member);
  const tls = `${root}/server/tls/etcd`;
  const client = `${tls}/${program === "k3s" ? "client" : "server-client"}`;
  const login = ["--cacert", `${tls}/server-ca.crt`, "--cert", `${client}.crt`, "--key", `${client}.key`];
  if (program === "k3s") {
    const url = joinedWord("https://", known(host, "OTHER_SERVER"), ":2379");
    return line(...command.argv, "--endpoints", url, ...login);
  }
  // A member has the name of its node, and a random suffix.
  const node = /^(.+)-[\da-f]{8}$/.exec(member?.etcdName ?? "")?.[1];
  // Its kubectl is not on the PATH, and by default asks the API server beside the member that is being repaired.
  const server = host === undefined ? [] : ["--server", `https://${host}:6443`];
  const kubectl = ["env", "KUBECONFIG=/etc/rancher/rke2/rke2.yaml", `${root}/bin/kubectl`, ...server];
  return inStaticPod(node, command, login, kubectl);
}

function translate(remedy: Remedy, site: Site, layout: Layout): readonly Remedy[] | undefined {
  const { program, configuration, etcd, rootFlags } = layout;
  switch (remedy.kind) {
    case "start":
    case "stop":
    case "restart":
    case "read-log":
      // In a container, as with k3d, there is no unit.
      return site.members.some(isInContainer) ? undefined : byUnit(remedy, site, layout);
    // It chooses these by itself.
    case "set-flags":
      return Object.keys(remedy.flags).every((flag) => flag.startsWith("initial-")) ? [] : undefined;
    case "change-settings":
      return [say`under etcd-arg in ${configuration} of ${membersText(remedy.members)}, ${remedy.change}`];
    case "set-version":
      return [say`install for ${remedy.member} the release of ${program} that the other servers have`];
    // Without the file with its name, the server joins as a new member. Its snapshots stay where they are.
    case "set-data-aside":
    case "copy-data": {
      const args = remedy.kind === "copy-data" ? ["cp", "-a"] : ["mv"];
      return [say`on the server of ${remedy.member}, run ${line(...args, etcd, `${etcd}.${stampOf(site)}`)}`];
    }
    case "add-member":
      return [
        say`see that ${remedy.member} has the token, and the URL of a server that works as its option server, in ${configuration} or its unit`,
        { kind: "start", members: [remedy.member] },
      ];
    case "replace-member":
      return isNeededForQuorum(remedy.member, site) ? undefined : stopFirst(remedy, site);
    case "recover":
      return recover(remedy.survivor, site, layout);
    case "restore":
      return restore(remedy, site, layout);
    // A start renews certificates that have expired, or will soon.
    case "renew-certificates":
      return [{ kind: "restart", members: remedy.members }];
    case "add-certificate-address":
      return [
        site.members.some(isInContainer)
          ? { kind: "stop", members: [remedy.member] }
          : systemctl(memberAt(site, remedy.member), layout, "stop"),
        say`run ${line(program, "certificate", "rotate", "--service", "etcd", ...rootFlags)} there`,
        { kind: "start", members: [remedy.member] },
      ];
    case "replace-ca":
      return [
        say`prepare a new CA as the manual of ${program} says, and load it with ${line(program, "certificate", "rotate-ca", ...rootFlags, "--path", { blank: "DIRECTORY" })}`,
        { kind: "restart", members: [] },
      ];
    case "by-platform":
      if (remedy.topic === "certificates") return [{ kind: "renew-certificates", members: [] }];
      if (remedy.topic !== "newer version") return undefined;
      return [say`upgrade ${program}, which brings its etcd, on one server at a time`];
    default:
      return byPreset(remedy, site, program);
  }
}

/** A server that is removed while it runs is restarted by its unit, and begins to join by itself. */
const stopFirst = (remedy: RemedyOf<"replace-member">, site: Site): Remedy[] => [
  { kind: "stop", members: [remedy.member] },
  ...leaveCluster(remedy, site),
  { kind: "set-data-aside", member: remedy.member },
  { kind: "add-member", member: remedy.member },
];

function isNeededForQuorum(name: string, site: Site): boolean {
  const listed = site.members.filter(({ isListed }) => isListed === true);
  const others = listed.filter((member) => member.name !== name && member.isSilent !== true);
  return memberAt(site, name).servingUrl !== undefined && 2 * others.length <= listed.length;
}

const systemctl = ({ name }: SiteMember, { unit }: Layout, ...args: readonly Word[]): ByHand =>
  say`on the server of ${name}, run ${line("systemctl", ...args, unit)}`;

/** RKE2's etcd is a pod, which outlasts the unit. `rke2-killall.sh` would end all other pods too. */
function stop(member: SiteMember, layout: Layout): Remedy[] {
  const ofUnit = systemctl(member, layout, "stop");
  if (layout.program === "k3s") return [ofUnit];
  const end = line("pkill", "-f", `^etcd --config-file=${layout.etcd}/config`);
  return [ofUnit, say`if its etcd still runs, end it with ${end}, and wait until it has exited`];
}

function byUnit(remedy: Remedy, site: Site, layout: Layout): readonly Remedy[] | undefined {
  const { program, unit } = layout;
  if (remedy.kind === "start")
    return everyOf(site, remedy.members).map((one) => systemctl(one, layout, "start", "--no-block"));
  if (remedy.kind === "stop") return everyOf(site, remedy.members).flatMap((one) => stop(one, layout));
  if (remedy.kind === "restart") return inTurn(site, remedy.members, (one) => systemctl(one, layout, "restart"));
  if (remedy.kind !== "read-log") return undefined;
  const { name } = memberAt(site, remedy.member);
  if (program === "rke2")
    return [say`on the server of ${name}, read the files in /var/log/pods/kube-system_etcd-*/etcd`];
  return [say`on the server of ${name}, read its log with ${line("journalctl", "-n", "200", "-u", unit)}`];
}
