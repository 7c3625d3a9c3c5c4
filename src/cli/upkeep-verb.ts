/** The options of the verbs that stop, restart or maintain the members as they are. */
import type { Command } from "commander";
import { declareSecrets, type SecretOptions } from "./secrets.ts";
import { declareChange, type ChangeOptions } from "./verb.ts";

export interface UpkeepOptions extends SecretOptions, ChangeOptions {
  readonly acceptDowntime?: boolean;
}

/** @param pauses members are unavailable for a while, so downtime may have to be accepted */
export function declareUpkeep(command: Command, { pauses = false } = {}): void {
  if (pauses) command.option("--accept-downtime", "continue although the cluster is unavailable meanwhile");
  declareSecrets(declareChange(command));
}
