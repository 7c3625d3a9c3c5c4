/** Pods of one member with every way to lay out their volumes, run in mount namespaces in place of a kubelet. */
import * as fc from "fast-check";
import type { Pod } from "../../src/adapters/host/places/container/pod/objects.ts";

/** Relative to the root of the pod's mounts. `a` is the first volume, and `b` the second. */
const layouts = [
  { data: "a" },
  { data: "a/default.etcd" },
  { data: "a", wal: "a/wal" },
  { data: "a/data", wal: "a/data/logs/wal" },
  { data: "a/data", wal: "a/wal" },
  { data: "a", wal: "a/member/log" },
  { data: "a", wal: "b/wal", second: "b" },
  { data: "a", wal: "a/fast/wal", second: "a/fast" },
] as { data: string; wal?: string; second?: string }[];

export const shapes = fc.record({
  layout: fc.constantFrom(...layouts),
  user: fc.constantFrom(0, 1001, 65532),
  group: fc.constantFrom(0, 1001),
  /** Who may write: the group by `fsGroup`, the user after an init container's chown, or all. */
  access: fc.constantFrom("fsGroup", "owner", "everyone"),
  subPath: fc.constantFrom(undefined, "etcd"),
  start: fc.constantFrom("flags", "variables", "sh -c"),
});

export type Shape = typeof shapes extends fc.Arbitrary<infer Value> ? Value : never;

/** Each layout at least once, with the rest chosen by the seed. */
export const sampleShapes = async (seed: number): Promise<Shape[]> =>
  (await fc.sample(shapes, { seed, numRuns: 2 * layouts.length })).map((shape, index) => ({
    ...shape,
    layout: layouts[index % layouts.length]!,
  }));

export const fsGroup = 2000;

/** @param root where the pod's mounts are */
export function podOf(
  { layout, user, group, access, subPath, start }: Shape,
  root: string,
  ports: readonly number[],
): Pod {
  const [client, peer] = ports.map((port) => `http://127.0.0.1:${port}`);
  const settings = Object.entries({
    name: "etcd-0",
    "data-dir": `${root}/${layout.data}`,
    "initial-cluster": `etcd-0=${peer}`,
    ...(layout.wal !== undefined && { "wal-dir": `${root}/${layout.wal}` }),
    "listen-client-urls": client,
    "advertise-client-urls": client,
    "listen-peer-urls": peer,
    "initial-advertise-peer-urls": peer,
    "heartbeat-interval": "10",
    "election-timeout": "100",
  });
  const flags = settings.map(([flag, value]) => `--${flag}=${value}`);
  const variables = settings.map(([flag, value]) => ({
    name: `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`,
    value,
  }));
  const commands = {
    flags: ["etcd", ...flags],
    variables: ["etcd"],
    "sh -c": ["/bin/sh", "-c", `exec etcd ${flags.join(" ")}`],
  };
  const volumeMounts = [
    { name: "a", mountPath: `${root}/a`, subPath },
    ...(layout.second === undefined ? [] : [{ name: "b", mountPath: `${root}/${layout.second}` }]),
  ];
  const container = { name: "etcd", image: "etcd:3.5.30", command: commands[start], volumeMounts };
  const securityContext = { runAsUser: user, runAsGroup: group, ...(access === "fsGroup" && { fsGroup }) };
  return {
    metadata: { name: "etcd-0", namespace: "shop" },
    spec: {
      nodeName: "here",
      securityContext,
      containers: [{ ...container, env: start === "variables" ? variables : [] }],
      volumes: volumeMounts.map(({ name }) => ({ name, persistentVolumeClaim: { claimName: name } })),
    },
  };
}

/**
 * The words that run a command as the pod's first container would: with its mounts, its user and its groups.
 * @param volumes the directory that has one for each claim
 */
export function entering({ spec }: Pod, volumes: string): string[] {
  const { runAsUser, runAsGroup, fsGroup: extra } = spec.securityContext as Record<string, number | undefined>;
  const mounts = (spec.containers[0]?.volumeMounts ?? []).map(
    ({ name, mountPath, subPath = "" }) =>
      `mkdir -p ${mountPath} && mount --bind ${volumes}/${name}/${subPath} ${mountPath}`,
  );
  const groups = extra === undefined ? "--clear-groups" : `--groups=${extra}`;
  const script = `${mounts.join(" && ")} && exec setpriv --reuid=${runAsUser} --regid=${runAsGroup} ${groups} "$@"`;
  return ["unshare", "--mount", "sh", "-c", script, "sh"];
}

/** What kubelet or the owner does to the volumes before each start of the pod. */
export function openingOf({ access, user }: Shape, volumes: string): string {
  if (access === "owner") return `chown -R ${user} ${volumes}/* && find ${volumes}/* -type d -exec chmod 700 {} +`;
  if (access === "everyone") return `chmod 777 ${volumes}/* ${volumes}/a/etcd`;
  return `chgrp -R ${fsGroup} ${volumes}/* && chmod -R g+rw ${volumes}/* && find ${volumes}/* -type d -exec chmod g+sx {} +`;
}
