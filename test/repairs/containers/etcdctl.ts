/** This machine's etcdctl asks the members from their host's network, which costs less than a process in a container. */
import { join } from "node:path";
import { execute } from "../../lab/execute.js";
import type { LabHost } from "../../lab/host.js";
import { etcdFolder } from "../../support/etcd-binaries.js";
import type { Traits } from "../case.js";
import { clientUrlOf, etcdctlFlags, type Layout } from "../settings.js";
import type { Site } from "../site.js";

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
