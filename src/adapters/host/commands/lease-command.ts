/** The lease of `quorate serve`. */
import type { Command } from "./command.ts";
import type { HostAction } from "../host.ts";
import { parseHolder } from "../observe/observe-parse.ts";
import { quote, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

export function lease({ state, holder, seconds, answer }: Extract<HostAction, { do: "lease" }>): Command {
  return {
    intent: "take the lease of quorate serve",
    script: shellScript("host/scripts/lease.sh", [quotePath(state), quote(JSON.stringify(holder)), Math.ceil(seconds)]),
    answer: (text) => (text.trim() === "" ? undefined : answer(parseHolder(text))),
  };
}

export const readLease = ({ state, answer }: Extract<HostAction, { do: "read-lease" }>): Command => ({
  intent: "read the lease of quorate serve",
  script: shellScript("host/scripts/read-lease.sh", [quotePath(state)]),
  answer: (text) => (text.trim() === "" ? undefined : answer(text.trim() === "held")),
});
