/** Where k3s and RKE2 keep their files. */
import { pathsOf } from "../signs.ts";
import type { Site } from "../site.ts";

export type Program = "k3s" | "rke2";

export interface Layout {
  readonly program: Program;
  readonly unit: string;
  readonly configuration: string;
  /** Its own data directory. */
  readonly root: string;
  /** etcd's data directory. Beside `member`, it has the member's name and settings. */
  readonly etcd: string;
  /** What its commands need to find `root`, which may be named only in its unit. */
  readonly rootFlags: readonly string[];
}

export function layoutOf({ members }: Site, program: Program): Layout {
  const usual = `/var/lib/rancher/${program}`;
  const found = members.flatMap(pathsOf).map((path) => /^(\/[\w./-]+)\/server\/db\/etcd(?:-tmp)?\/?$/.exec(path)?.[1]);
  const root = found.find((path) => path !== undefined) ?? usual;
  return {
    program,
    unit: program === "k3s" ? "k3s" : "rke2-server",
    configuration: `/etc/rancher/${program}/config.yaml`,
    root,
    etcd: `${root}/server/db/etcd`,
    rootFlags: root === usual ? [] : ["--data-dir", root],
  };
}
