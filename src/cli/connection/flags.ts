/** etcdctl's flags, for the verbs that work without a cluster file. */
import type { Command } from "commander";
import { collect } from "../verb.js";

export interface ConnectionFlags {
  /** Each entry is a list with commas. */
  readonly endpoints?: readonly string[] | undefined;
  readonly cacert?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** @param options user: false for a verb in which `--user` has another meaning */
export function declareConnection(command: Command, _options: { readonly user?: boolean } = {}): Command {
  return command
    .option("--endpoints <list>", "use these endpoints, not a cluster file (ETCDCTL_ENDPOINTS)", collect)
    .option("--cacert <path>", "CA certificates that verify the servers")
    .option("--cert <path>", "client certificate")
    .option("--key <path>", "key of the client certificate");
}
