/** This machine's etcdctl asks the members from their host's network, which costs less than a process in a container. */
import { join } from "node:path";
import { execute } from "../../lab/execute.ts";
import type { LabHost } from "../../lab/host.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import type { Traits } from "../case.ts";
import { clientUrlOf, etcdctlFlags, type Layout } from "../settings.ts";
import type { Site } from "../site.ts";

export interface ClientFiles {
  readonly certificates: string;
  /** This file resolves the members' names, and takes the place of the one in `replaces`. */
  readonly names: string;
  readonly replaces: "/etc/hosts" | "/etc/resolv.conf";
}

const withFile = 'mount --bind "$0" "$1" && shift && exec "$@"';

export function etcdctlOn(host: LabHost, traits: Traits, layout: Layout, files: ClientFiles): Site["etcdctl"] {
  const enter = ["nsenter", `--target=${host.init}`, "--net", "unshare", "--mount"];
  const bind = ["sh", "-c", withFile, files.names, files.replaces];
  const program = [join(etcdFolder(traits.version), "etcdctl"), ...etcdctlFlags(traits, files.certificates)];
  return (member, args, input) =>
    execute([...enter, ...bind, ...program, `--endpoints=${clientUrlOf(traits, layout, member)}`, ...args], { input });
}
