/** Scripts that start a throw-away member, to see whether etcd becomes ready. They print "ready", or else its log. */
import type { HostAction } from "../action.js";
import type { Command } from "./command.js";
import { quote, quotePath, quoteUnit } from "../quote.js";

type TryUnit = Extract<HostAction, { do: "try-unit" }>;

/** A single member is ready after one election timeout, which etcd limits to 50 s. */
const limitSeconds = 90;
const logLines = 20;

const commandOf = ({ text, answer }: TryUnit, script: readonly string[]): Command => ({
  intent: "start a throw-away etcd",
  script: script.join("\n"),
  payload: async () => new TextEncoder().encode(text),
  timeoutMs: (limitSeconds + 60) * 1_000,
  answer: (stdout) => answer(stdout.trim() === "ready" ? undefined : stdout.trim()),
});

/** The unit lies in /run and limits its own time, so nothing of it lasts if this script is killed. */
export function tryUnit(action: TryUnit): Command {
  const unit = quoteUnit(action.unit);
  const once = ["[Service]", "Restart=no", `TimeoutStartSec=${limitSeconds}`, "RuntimeMaxSec=60", "KillSignal=SIGKILL"];
  return commandOf(action, [
    "set -eu",
    `file=/run/systemd/system/${unit}`,
    "clean_up() {",
    `  systemctl stop ${unit} || :; systemctl reset-failed ${unit} || :`,
    '  rm -f -- "$file"; systemctl daemon-reload',
    "}",
    "trap 'clean_up 2>/dev/null' EXIT",
    `{ cat; printf '%s\\n' ${once.map(quote).join(" ")}; } >"$file"`,
    "systemctl daemon-reload",
    `if said=$(systemctl restart ${unit} 2>&1) && systemctl is-active --quiet ${unit}; then echo ready; exit 0; fi`,
    `id=$(systemctl show --property=InvocationID --value ${unit})`,
    "journalctl --sync 2>/dev/null || :",
    `log=$(journalctl --quiet --no-pager -o cat -n ${logLines} "_SYSTEMD_INVOCATION_ID=$id" 2>/dev/null) || :`,
    'printf "%s\\n" "${log:-$said}"',
  ]);
}

/** Without a supervisor, only etcd's log shows that it is ready; 3.4 prints only the second text. */
export function tryRunScript(action: TryUnit): Command {
  return commandOf(action, [
    "set -eu",
    `cd ${quotePath(action.path)}; cat >run.sh; : >log`,
    `timeout --signal=KILL ${limitSeconds} sh run.sh >>log 2>&1 </dev/null &`,
    "member=$!",
    // timeout leads a process group of its own.
    `trap 'kill -KILL "-$member" 2>/dev/null || :; wait' EXIT`,
    "while :; do",
    "  if grep -qE 'ready to serve client requests|serving client traffic' log; then echo ready; exit 0; fi",
    '  case $(cat "/proc/$member/stat" 2>/dev/null) in ""|*") Z "*) break;; esac',
    "  sleep 0.05",
    "done",
    `tail -n ${logLines} log`,
  ]);
}
