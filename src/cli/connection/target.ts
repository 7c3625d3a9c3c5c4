/** What names the cluster of a run: flags, a file, variables or a search of this machine, in this order. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Session } from "../session.ts";
import type { AccessFlags } from "./flags.ts";
import { variablesNameCluster } from "./variables.ts";

export interface FlagTarget {
  readonly kind: "this-machine" | "hosts" | "workload" | "endpoints";
  /** Such as "--kube". */
  readonly flag: string;
}

/** A restore may write the file. So the last two count only for as long as there is none. */
export type RunTarget = FlagTarget | { readonly kind: "file" | "file-or-variables" | "file-or-search" };

/** Flags of one kind go together. */
const namingFlags: readonly (readonly [FlagTarget["kind"], keyof AccessFlags, string])[] = [
  ["this-machine", "here", "--here"],
  ["hosts", "ssh", "--ssh"],
  ["workload", "kube", "--kube"],
  ["workload", "container", "--container"],
  ["workload", "context", "--context"],
  ["workload", "kubeconfig", "--kubeconfig"],
  ["endpoints", "endpoints", "--endpoints"],
  ["endpoints", "preset", "--preset"],
  ["endpoints", "discoverySrv", "--discovery-srv"],
];

function flagTargets(given: AccessFlags): FlagTarget[] {
  // As in etcdctl, an empty domain is none.
  const flags = { ...given, discoverySrv: given.discoverySrv || undefined };
  return namingFlags.flatMap(([kind, key, flag]) => (flags[key] === undefined ? [] : [{ kind, flag }]));
}

/** The first flag that names the cluster instead of a file, if there is one. */
export const flagTarget = (flags: AccessFlags): FlagTarget | undefined => flagTargets(flags)[0];

/** @throws QuorateError E_USAGE when two things name a cluster */
export function targetOfRun({ access, file, fileFrom, terminal }: Session): RunTarget {
  const [target, ...others] = flagTargets(access);
  const rival = fileFrom === "flag" ? "--file" : others.find(({ kind }) => kind !== target?.kind)?.flag;
  if (target !== undefined && rival !== undefined) throw exclusion(target.flag, rival);
  if (target?.kind !== "hosts" && (access.unit ?? access.become) !== undefined)
    throw new QuorateError("E_USAGE", "--unit and --become are for the hosts of --ssh", {
      next: "name the hosts with --ssh, or leave them out",
    });
  for (const flag of ["cacert", "cert", "key"] as const)
    if (access[flag] === "") throw new QuorateError("E_USAGE", `--${flag} is empty`);
  if (target !== undefined) return target;
  if (fileFrom !== "default") return { kind: "file" };
  if (Object.keys(access).length > 0 || variablesNameCluster(terminal.env)) return { kind: "file-or-variables" };
  const isSearched = terminal.findsHere === true && !existsSync(resolve(terminal.cwd, file));
  return { kind: isSearched ? "file-or-search" : "file" };
}

const exclusion = (flag: string, rival: string): QuorateError =>
  new QuorateError("E_USAGE", `${flag} and ${rival} exclude each other: each names a cluster`, {
    next: "leave one of them out",
  });

/** Whether `--here` names the cluster, or nothing does. */
export const isHere = ({ kind }: RunTarget): boolean => kind === "this-machine" || kind === "file-or-search";
