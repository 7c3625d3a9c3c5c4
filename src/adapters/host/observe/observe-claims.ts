/** Finds who else claims a member's place: processes that have its database open, and static pods of etcd. */
import { posix } from "node:path";
import type { DataUser, HostQuestion, Reachable } from "../host.js";
import type { Sections } from "./observe-sections.js";
import { quote, quotePath } from "../quote.js";

/** Where the kubelets of kubeadm and RKE2 read static pods. Another folder is named in kubelet's configuration. */
const podFolders = ["/etc/kubernetes/manifests", "/var/lib/rancher/rke2/agent/pod-manifests"];
const kubeletConfiguration = "/var/lib/kubelet/config.yaml";

/** `etcd` as a word or at the end of a path. The API server's manifest has only `--etcd-servers` and the like. */
const namesEtcd = String.raw`(^|[ "'/[])etcd([]"', ]|$)`;

/** Maximum size of a manifest in bytes; the rest is cut off. */
const manifestLimit = 262_144;

/** Runs after the service was observed, which leaves the ID of its process in $x. */
export function claimsScript(question: HostQuestion): string[] {
  return ["(", ...dataUsersPart(question), ...(question.service.kind === "systemd" ? podsPart() : []), ")"];
}

/**
 * Open files are compared by identity, so a container's own paths, links and relative paths do not matter. etcd locks
 * its database: while the service's process has it, no other etcd works on it.
 */
const dataUsersPart = ({ data }: HostQuestion): string[] => [
  `database=${quotePath(posix.join(data, "member", "snap", "db"))}`,
  'has_database() { for open in "/proc/$1/fd/"*; do [ "$open" -ef "$database" ] && return; done; return 1; }',
  'if [ -f "$database" ] && ! { [ -n "$x" ] && has_database "$x"; }; then',
  '  s database; stat -L -c %s -- "$database" 2>/dev/null',
  "  for process in /proc/[0-9]*; do",
  '    name=; { read -r name <"$process/comm"; } 2>/dev/null',
  "    case $name in etcdutl|etcdctl) continue;; etcd*) ;; *) continue;; esac",
  '    has_database "${process#/proc/}" || continue',
  '    s data-user "${process#/proc/}"; cat "$process/cgroup" 2>/dev/null',
  "  done",
  "fi",
];

/** kubelet reads every file whose name has no leading dot, also a copy such as `etcd.yaml.bak`. */
const podsPart = (): string[] => [
  `configured=; [ ! -f ${kubeletConfiguration} ] ||`,
  String.raw`  configured=$(sed -n 's,^staticPodPath: *["'\'']*\(/[^"'\'' ]*\).*,\1,p' ${kubeletConfiguration} 2>/dev/null)`,
  `for folder in ${podFolders.join(" ")} \${configured:+"\${configured%/}"}; do`,
  '  for manifest in "$folder" "$folder"/*; do',
  `    [ -f "$manifest" ] && grep -qsE -e ${quote(namesEtcd)} -- "$manifest" || continue`,
  `    s static-pod "$manifest"; head -c ${manifestLimit} -- "$manifest"`,
  "  done",
  "done",
];

type Claims = Pick<Reachable, "dataUsers" | "staticPods" | "databaseBytes">;

export function claimsIn(sections: Sections): Claims {
  const dataUsers = sections.all("data-user").flatMap(({ words: [pid = ""], body }): DataUser[] => {
    if (!/^[1-9]\d{0,9}$/.test(pid)) return [];
    return [{ pid: Number(pid), controlGroup: controlGroupIn(body.toString("utf8")) }];
  });
  const manifests = sections.all("static-pod").map(({ words, body }) => [words.join(" "), body.toString("utf8")]);
  const [size = ""] = sections.lines("database");
  return {
    ...(dataUsers.length > 0 && { dataUsers }),
    ...(manifests.length > 0 && { staticPods: Object.fromEntries(manifests) }),
    ...(/^\d{1,15}$/.test(size) && { databaseBytes: Number(size) }),
  };
}

/** The path in systemd's hierarchy, of the lines `ID:CONTROLLERS:PATH` in /proc/PID/cgroup. */
function controlGroupIn(text: string): string {
  const lines = text.split("\n");
  const line = lines.find((each) => each.includes(":name=systemd:")) ?? lines.find((each) => each.startsWith("0::"));
  return (line ?? lines[0] ?? "").split(":").slice(2).join(":");
}
