/** The lease of `quorate serve`. */
import type { Command } from "./command.js";
import type { HostAction } from "../host.js";
import { parseHolder } from "../observe/observe-parse.js";
import { quote, quotePath } from "../quote.js";
import { shellScript } from "../shell-script.js";

export function lease({ state, holder, seconds, answer }: Extract<HostAction, { do: "lease" }>): Command {
  return {
    intent: "take the lease of quorate serve",
    script: shellScript("host/scripts/lease.sh", [quotePath(state), quote(JSON.stringify(holder)), Math.ceil(seconds)]),
    answer: (text) => (text.trim() === "" ? undefined : answer(parseHolder(text))),
  };
}
