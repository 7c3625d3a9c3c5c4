/** One server of k3s or RKE2 goes on alone, from its data or a snapshot, and the others join it. */
import type { ByHand, Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { stampOf } from "../plain/data.ts";
import { initialCluster, othersRejoin } from "../plain/members.ts";
import { memberAt, type Site } from "../site.ts";
import { joinedWord, known, line, say, type Word } from "../words.ts";
import type { Layout } from "./layout.ts";

export function recover(survivor: string | undefined, site: Site, layout: Layout): Remedy[] {
  const name = survivor ?? "the member with the newest data";
  return aloneAndThenAll(name, site, [{ kind: "copy-data", member: name }, reset(name, layout)]);
}

export function restore({ snapshot, member }: RemedyOf<"restore">, site: Site, layout: Layout): Remedy[] {
  const [only] = site.members.length === 1 && site.members[0]?.isListed === true ? site.members : [];
  const name = member ?? only?.name ?? `the member with the ${snapshot === undefined ? "snapshot" : "data"}`;
  if (snapshot !== undefined) return aloneAndThenAll(name, site, fromDirectory(name, snapshot, site, layout));
  const { program, root, etcd } = layout;
  const snapshots = `${root}/server/db/snapshots`;
  const path = { blank: `--cluster-reset-restore-path=${snapshots}/SNAPSHOT` };
  // With S3 in its configuration, it would take the path for a name in the bucket.
  const run = reset(name, layout, "--etcd-s3=false", path);
  return [
    say`choose a snapshot with ${line("ls", "-lt", snapshots)}`,
    // Some releases do not find a compressed snapshot by its path (k3s-io/k3s#14526).
    say`where its name ends in .zip, unpack it with ${line("unzip", "-j", { blank: `${snapshots}/SNAPSHOT.zip` }, "-d", snapshots)}, and use the unpacked file`,
    ...aloneAndThenAll(name, site, [
      say`where ${root}/server/token is missing, export ${program.toUpperCase()}_TOKEN with the token of the snapshot's cluster`,
      // The reset renames etcd's directory, which must exist. So only the data in it moves, which may be damaged.
      say`where ${name} still has data, set it aside with ${line("mv", `${etcd}/member`, `${etcd}.member-${stampOf(site)}`)}`,
      run,
    ]),
  ];
}

/** It refuses a reset while it has the URL of a server. A flag wins over its configuration, which so stays as it is. */
function reset(name: string, { program, unit, rootFlags }: Layout, ...options: readonly Word[]): ByHand {
  const run = line(program, "server", "--cluster-reset", "--server=", ...rootFlags, ...options);
  return say`on the server of ${name}, run ${run}, with the options that ${line("systemctl", "cat", unit)} shows except --server, and wait until it exits`;
}

/** Its own restore takes only a file with a hash. The file with the member's name must stay, so only `member` moves. */
function fromDirectory(name: string, directory: string, site: Site, { etcd }: Layout): Remedy[] {
  const member = memberAt(site, name);
  const target = `${etcd}.new-${stampOf(site)}`;
  const source = ["--snapshot", known(directory, "DATA_DIR"), "--skip-hash-check"];
  const cluster = known(initialCluster([member]), "NAME=PEER_URL");
  const made = joinedWord(`${target}/`, known(member.etcdName, "NAME"), "/member");
  return [
    say`on the server of ${name}, run ${line("quorate", "restore", ...source, "--to-dir", target, "--initial-cluster", cluster)}`,
    say`run ${line("mv", `${etcd}/member`, `${etcd}.member-${stampOf(site)}`)} there`,
    say`run ${line("mv", made, `${etcd}/member`)} there`,
  ];
}

function aloneAndThenAll(name: string, site: Site, steps: readonly Remedy[]): Remedy[] {
  const rest = othersRejoin(name, site) ?? [
    { kind: "set-data-aside", member: "each other member" },
    { kind: "add-member", member: "each other member" },
  ];
  return [{ kind: "stop", members: [] }, ...steps, { kind: "start", members: [name], isAwaited: true }, ...rest];
}
