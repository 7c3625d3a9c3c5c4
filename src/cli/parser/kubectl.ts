/** As `kubectl quorate`, the cluster is in pods, and `-n` is kubectl's. */
import type { Command } from "commander";
import { QuorateError } from "../../base/errors/errors.ts";
import type { AccessFlags } from "../connection/flags.ts";

export interface PluginWords {
  readonly argv: readonly string[];
  readonly namespace: string | undefined;
}

/** As in kubectl, the last one counts. @throws QuorateError E_USAGE */
export function withoutNamespace(given: readonly string[]): PluginWords {
  const argv: string[] = [];
  let namespace: string | undefined;
  for (let at = 0; at < given.length; at += 1) {
    const word = given[at] ?? "";
    if (word === "--") return { argv: [...argv, ...given.slice(at)], namespace };
    const [isFlag, attached] = /^(?:--namespace(?:=|$)|-n=?)(.*)$/s.exec(word) ?? [];
    if (isFlag === undefined) argv.push(word);
    else {
      namespace = word === "-n" || word === "--namespace" ? given[(at += 1)] : attached;
      if (!namespace) throw new QuorateError("E_USAGE", `${word} needs the name of a namespace`);
    }
  }
  return { argv, namespace };
}

/** Adds `--kube`, unless something else names the cluster. @throws QuorateError E_USAGE */
export function withKube(flags: AccessFlags, command: Command, namespace: string | undefined): AccessFlags {
  const { kube, endpoints, preset, discoverySrv, container, here } = flags;
  const { file } = command.optsWithGlobals<{ readonly file?: string }>();
  const isNamed =
    typeof kube === "string" || (endpoints ?? preset ?? discoverySrv ?? container ?? here ?? file) !== undefined;
  const hasKube = command.options.some(({ long }) => long === "--kube");
  if (hasKube && !isNamed) return { ...flags, kube: namespace ?? true };
  if (namespace === undefined) return flags;
  const why = hasKube ? "another flag names the cluster" : "this command does not work on pods";
  throw new QuorateError("E_USAGE", `-n cannot be used here: ${why}`, { next: "leave it out" });
}
