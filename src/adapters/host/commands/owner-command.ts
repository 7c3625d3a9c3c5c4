import type { HostAction } from "../action.ts";
import { quoteAccount, quoteOwnership, quoteOwnPath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";
import type { Command } from "./command.ts";
import { quoteEntries } from "./restore-commands.ts";

export function ownData(action: Extract<HostAction, { do: "own-data" | "try-own-data" }>): Command {
  const { path, user } = action;
  const [owner = "", group] = user.split(":");
  const ownership = group === undefined ? quoteAccount(owner) : quoteOwnership({ owner, group });
  const args = [quoteOwnPath(path), ownership, quoteEntries(action), Number(action.do === "try-own-data")];
  return { intent: `give ${path} to the user ${user}`, script: shellScript("host/scripts/own-data.sh", args) };
}

export const ownSets = (action: Extract<HostAction, { do: "own-sets" }>): Command => ({
  intent: `give the keys in ${action.path} to the user ${action.owner}`,
  script: shellScript("host/scripts/own-sets.sh", [quoteOwnPath(action.path), quoteOwnership(action)]),
});
