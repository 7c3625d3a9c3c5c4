/** Commands that exchange a member's data for the restored data beside it. */
import { posix } from "node:path";
import type { DataDirectory, HostAction } from "../action.ts";
import type { Command } from "./command.ts";
import { quote, quoteOptionalPath, quoteOwnership, quoteOwnPath, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

export function exchangeData(action: Extract<HostAction, { do: "exchange-data" }>): Command {
  const { path, staged, aside } = action;
  const args = [
    quoteOwnPath(path),
    quoteOwnPath(staged),
    quoteOwnPath(aside),
    quoteOwnership(action),
    quoteEntries(action),
    quote(action.isOwners === true ? "yes" : ""),
  ];
  return { intent: `move the restored data to ${path}`, script: shellScript("host/scripts/exchange-data.sh", args) };
}

export function tryExchange(action: Extract<HostAction, { do: "try-exchange" }>): Command {
  const { path, scratch } = action;
  const args = [quoteOwnPath(path), quoteOwnPath(scratch), quoteOwnership(action), quoteEntries(action)];
  return { intent: `move files in ${path}`, script: shellScript("host/scripts/try-exchange.sh", args) };
}

export function returnData(action: Extract<HostAction, { do: "return-data" }>): Command {
  const { path, aside, undone, staged } = action;
  const moving = staged === undefined ? undefined : posix.join(staged, "moving");
  const args = [
    quoteOwnPath(path),
    quoteOwnPath(aside),
    quotePath(undone),
    quoteOptionalPath(moving),
    quoteEntries(action),
  ];
  return { intent: `move the old data back to ${path}`, script: shellScript("host/scripts/return-data.sh", args) };
}

/** The names may come from a record on the host, and the scripts split them at spaces. */
export const quoteEntries = ({ entries = [] }: DataDirectory): string =>
  quote(entries.map((name) => name.replace(/\W/g, "_")).join(" "));
