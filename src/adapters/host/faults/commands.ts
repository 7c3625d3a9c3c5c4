/** Turns the actions of drills into commands. Pure. */
import { randomBytes } from "node:crypto";
import { posix } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { HostAction } from "../action.ts";
import type { Command } from "../commands/command.ts";
import { quote, quoteOwnPath, quotePath } from "../quote.ts";
import { scriptText, shellScript, type Argument } from "../shell-script.ts";
import type { FaultAction, PeerAddress, PeerTraffic } from "./actions.ts";

export interface FaultSite {
  /** quorate's own directory on the host. */
  readonly state: string;
  /** Then the undo waits in a transient service, which outlasts the login. */
  readonly hasSystemd: boolean;
  readonly commandsFor: (actions: readonly HostAction[]) => readonly Command[];
}

/** An undo may have to start a control plane. */
const undoTimeoutMs = 300_000;

const script = (name: string, ...args: Argument[]): string => shellScript(`host/faults/${name}.sh`, args);

export function faultCommand(action: FaultAction, site: FaultSite): Command {
  const pending = quotePath(posix.join(site.state, "drill"));
  switch (action.do) {
    case "schedule-undo": {
      const token = randomBytes(8).toString("hex");
      const texts = [undoText(action.undo, site), scriptText("host/faults/await-undo.sh")].map(quote);
      const seconds = Math.ceil(action.seconds);
      return {
        intent: "schedule the end of the fault",
        script: script("schedule-undo", pending, quote(token), seconds, Number(site.hasSystemd), ...texts),
        answer: (stdout) => action.answer?.(stdout.trim() === "pending"),
      };
    }
    case "undo-now":
      return { intent: "end the fault", script: script("end-undo", pending, 1), timeoutMs: undoTimeoutMs };
    case "cancel-undo":
      return { intent: "cancel the end of the fault", script: script("end-undo", pending, 0) };
    case "try-fault":
      return action.traffic === undefined
        ? { intent: "signal etcd", script: script("signal", quotePath(action.data), 0) }
        : cutCommand(action.data, action.traffic, 0);
    case "signal":
      return {
        intent: `send SIG${action.signal} to etcd`,
        script: script("signal", quotePath(action.data), quote(action.signal)),
      };
    case "cut-peers":
      return cutCommand(action.data, action.traffic, Math.ceil(action.seconds));
    case "mend-peers":
      return { intent: "remove the cut", script: script("mend-peers", quotePath(action.data), tableOf(action.port)) };
    case "move-back":
      return {
        intent: `move ${action.from} back`,
        script: script("move-back", quoteOwnPath(action.from), quoteOwnPath(action.path)),
      };
    case "start-container":
    case "try-container": {
      const verb = action.do === "start-container" ? "start" : "inspect";
      return {
        intent: `start the container ${action.container} from its machine`,
        script: script("engine", ...[action.program, verb, action.container].map(quote)),
      };
    }
  }
}

/** Each command has a subshell, and the first failure ends the undo. `||` right after it would turn `set -e` off. */
function undoText(undo: readonly HostAction[], { commandsFor }: FaultSite): string {
  const parts = commandsFor(undo).map((command) => `(\n${command.script}\n)\n[ $? = 0 ] || exit 1`);
  return [scriptText("host/faults/begin-undo.sh"), ...parts].join("\n");
}

const tableOf = (port: number): string => quote(`quorate_drill_${port}`);

function cutCommand(data: string, { dialled, accepted, port }: PeerTraffic, seconds: number): Command {
  const args = [quotePath(data), tableOf(port), seconds, quoteAddresses(dialled), quoteAddresses(accepted)];
  return { intent: "drop its peer traffic", script: script("cut-peers", ...args) };
}

/** They become a part of nft's input. */
function quoteAddresses(addresses: readonly PeerAddress[]): string {
  const odd = addresses.find(({ address = "any", port }) => !/^\w[\w.:-]*$|^:[\da-f:.]+$/i.test(address) || port < 1);
  if (odd !== undefined) throw new QuorateError("E_HOST_VALUE", "not a peer address", { found: JSON.stringify(odd) });
  return quote(addresses.map(({ address = "", port }) => `${address},${port}`).join(" "));
}
