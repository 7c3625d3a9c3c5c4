import type { HostAction } from "../action.js";
import { quoteAccount, quoteOwnership, quoteOwnPath } from "../quote.js";
import { shellScript } from "../shell-script.js";
import type { Command } from "./command.js";
import { quoteEntries } from "./restore-commands.js";

const scripts = {
  "own-data": "host/scripts/own-data.sh",
  "try-own-data": "host/scripts/try-own-data.sh",
} as const;

export function ownData(action: Extract<HostAction, { do: keyof typeof scripts }>): Command {
  const { path, user } = action;
  const [owner = "", group] = user.split(":");
  const ownership = group === undefined ? quoteAccount(owner) : quoteOwnership({ owner, group });
  const args = [quoteOwnPath(path), ownership, quoteEntries(action)];
  return { intent: `give ${path} to the user ${user}`, script: shellScript(scripts[action.do], args) };
}
