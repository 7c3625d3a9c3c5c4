/** Finds who else claims a member's place: processes that have its database open, static pods, other clusters. */
import { posix } from "node:path";
import { stateRoot } from "../../../cluster-file/state-root.ts";
import type { DataUser, HostQuestion, Reachable } from "../host.ts";
import type { Sections } from "./observe-sections.ts";
import { quote, quotePath } from "../quote.ts";
import type { ScriptCall } from "../places/controls.ts";

export const dataUsersScript = ({ data }: HostQuestion): ScriptCall => ({
  file: "host/observe/scripts/data-users.sh",
  args: [quotePath(posix.join(data, "member", "snap", "db"))],
});

export const staticPodsScript: ScriptCall = { file: "host/observe/scripts/static-pods.sh", args: [] };

/** The records of a local member lie within those of its cluster, and other clusters have theirs beside these. */
export function otherClustersScript({ state }: HostQuestion): ScriptCall {
  const [, parent = stateRoot, inner = ""] = /^(.+)\/[^/]+\/(members\/[^/]+\/state\/)$/.exec(`${state}/`) ?? [];
  return { file: "host/observe/scripts/other-clusters.sh", args: [quotePath(state), quotePath(parent), quote(inner)] };
}

type Claims = Pick<Reachable, "dataUsers" | "staticPods" | "databaseBytes" | "otherClusters">;

export function claimsIn(sections: Sections): Claims {
  const dataUsers = sections.all("data-user").flatMap(({ words: [pid = ""], body }): DataUser[] => {
    if (!/^[1-9]\d{0,9}$/.test(pid)) return [];
    return [{ pid: Number(pid), controlGroup: controlGroupIn(body.toString("utf8")) }];
  });
  const manifests = sections.all("static-pod").map(({ words, body }) => [words.join(" "), body.toString("utf8")]);
  const markers = sections
    .all("other-cluster")
    .map(({ words, body }) => [words.join(" "), body.toString("utf8")] as const)
    .filter(([name]) => /^\w[\w.-]*$/.test(name));
  const [size = ""] = sections.lines("database");
  return {
    ...(dataUsers.length > 0 && { dataUsers }),
    ...(manifests.length > 0 && { staticPods: Object.fromEntries(manifests) }),
    ...(markers.length > 0 && { otherClusters: Object.fromEntries(markers) }),
    ...(/^\d{1,15}$/.test(size) && { databaseBytes: Number(size) }),
  };
}

/** The path in systemd's hierarchy, of the lines `ID:CONTROLLERS:PATH` in /proc/PID/cgroup. */
function controlGroupIn(text: string): string {
  const lines = text.split("\n");
  const line = lines.find((each) => each.includes(":name=systemd:")) ?? lines.find((each) => each.startsWith("0::"));
  return (line ?? lines[0] ?? "").split(":").slice(2).join(":");
}
