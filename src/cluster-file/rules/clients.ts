/** The hosts, units, directories and users of `clients`. */
import { isIPv6 } from "node:net";
import { quoted, type Problem } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { posix } from "node:path";
import { clientKinds, isPlainDirectory } from "../clients/every-kind.ts";
import { isApiServer, listedKinds, type ListedClient, type ListedKind } from "../clients/listed-client.ts";
import { kubeadmPaths } from "../kubeadm.ts";
import { missingLines } from "../needed-user.ts";
import { partsOfDestination } from "../resolve/clients.ts";
import { systemFolders, type Spec } from "../spec.ts";
import { additionForClient } from "../user-addition.ts";
import { isSshWord, unfitForSsh } from "./hosts.ts";

const unfitHosts = {
  local: "a local cluster serves only this machine",
  kubeadm: "that etcd is its control plane's alone",
} as const;

/** Every plan connects to all of them at once. */
const mostHosts = 100;

export function listedClients(candidate: Candidate): Problem[] {
  const { clients, hosts = "ssh" } = candidate.file;
  if (clients === undefined) return [];
  if (hosts !== "ssh") {
    const message = `\`clients\` cannot be set with \`hosts: ${hosts}\`: ${unfitHosts[hosts]}`;
    return [{ code: "E_SPEC", path: ["clients"], atKey: true, message, next: "remove it" }];
  }
  const { length = 0 } = candidate.spec.clients ?? {};
  if (length > mostHosts) {
    const message = `\`clients\` has ${length} hosts, and quorate takes at most ${mostHosts}`;
    return [
      {
        code: "E_SPEC",
        path: ["clients"],
        atKey: true,
        message,
        next: "remove flannel's hosts from `clients`, export the files for flannel, and copy them to these hosts yourself (docs/clients.md)",
      },
    ];
  }
  return listedKinds.flatMap((kind) => {
    const first = candidate.spec.clients?.find((client) => client.kind === kind);
    if (first === undefined) return [];
    return [
      ...hostProblems(candidate, kind),
      ...directoryProblems(candidate.spec, first),
      ...unitProblems(first),
      ...userProblems(candidate.spec, first),
    ];
  });
}

function hostProblems({ file }: Candidate, kind: ListedKind): Problem[] {
  const hostsOf = (one: ListedKind): string[] =>
    (file.clients?.[one]?.hosts ?? []).map((destination) => partsOfDestination(destination).host);
  return (file.clients?.[kind]?.hosts ?? []).flatMap((destination, index): Problem[] => {
    const path = ["clients", kind, "hosts", index];
    const { host, user } = partsOfDestination(destination);
    if (![host, user ?? host].every(isSshWord)) return [unfitForSsh(path, destination)];
    if (/[:/,]/.test(host) && !isIPv6(host))
      return [{ ...unfitForSsh(path, destination), next: `write one host; its port goes into clients.${kind}.ssh` }];
    const earlier = [...hostsOf(kind).slice(0, index), ...(kind === "kube-apiserver" ? hostsOf("kubeadm") : [])];
    if (!earlier.includes(host)) return [];
    return [{ code: "E_SPEC", path, message: `${quoted(host)} is listed twice for one program`, next: "remove one" }];
  });
}

function directoryProblems({ clients = [] }: Spec, client: ListedClient): Problem[] {
  const { directory } = client.paths;
  const problem = (why: string): Problem => ({
    code: "E_SPEC",
    path: ["clients", client.kind, "host-dir"],
    message: `${quoted(directory)} ${why}`,
    expected: `for example ${clientKinds[client.kind].hostDir}`,
    found: quoted(directory),
  });
  if (!isPlainDirectory(directory) || posix.normalize(directory) !== directory)
    return [problem("is not an absolute path of letters, digits and . _ - + @")];
  if (systemFolders.has(directory) || `${directory}/`.startsWith(`${posix.dirname(kubeadmPaths.manifest)}/`))
    return [problem("is a directory of the system or of kubelet")];
  // Each program would find its CA's file replaced by the other's update.
  const isShared = !isApiServer(client) && clients.some((one) => isApiServer(one) && one.paths.directory === directory);
  return isShared ? [problem("is also the directory of the API servers")] : [];
}

function unitProblems({ kind, unit }: ListedClient): Problem[] {
  if (unit === undefined || /^\w[\w.:@-]{0,200}$/.test(unit)) return [];
  const message = `${quoted(unit)} is not the name of a systemd unit`;
  return [{ code: "E_SPEC", path: ["clients", kind, "unit"], message, next: "write the name without a directory" }];
}

/** `up` adds a user that the file lacks, so only one that it may not change is a problem. */
function userProblems(spec: Spec, { kind, user }: ListedClient): Problem[] {
  const { auth, members } = spec;
  if (auth?.enabled !== true) return [];
  const needed = { name: user, role: kind, prefix: clientKinds[kind].prefix(spec, undefined), needsPassword: false };
  const lines = missingLines(auth, needed);
  if (lines.length === 0 || additionForClient({ auth, members }, needed) !== undefined) return [];
  return [
    {
      code: "E_SPEC_AUTH",
      path: ["clients", kind],
      atKey: true,
      message: `\`auth\` has no user ${user} with the rights that ${kind} needs`,
      expected: lines.join("\n"),
      next: "write these lines, or name another user as `etcd-user`",
    },
  ];
}
