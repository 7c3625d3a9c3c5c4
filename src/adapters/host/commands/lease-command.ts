/**
 * The lease of `quorate serve`: the file `STATE/serve`, changed under flock(1). Like the lock, it ends with its holder's
 * shell. It also expires, since sshd keeps the shell of a machine without power for hours. Only the host's uptime
 * counts, so no clocks have to agree.
 */
import type { Command } from "./command.js";
import { enterFolder } from "./enter-folder.js";
import type { HostAction } from "../host.js";
import { parseHolder } from "../observe/observe-parse.js";
import { quote, quotePath } from "../quote.js";

export function lease({ state, holder, seconds, answer }: Extract<HostAction, { do: "lease" }>): Command {
  const script = [
    `[ -d ${quotePath(state)} ] || exit 0`,
    enterFolder,
    `e ${quotePath(state)}; [ ! -L ./serve ] || x "$PWD/serve"`,
    "exec 9>>./serve; flock 9 || exit 1",
    "read -r t z </proc/uptime; t=${t%.*}; read -r b </proc/sys/kernel/random/boot_id",
    `m=${quote(JSON.stringify(holder))}; { read -r h g o; read -r j; } <./serve`,
    'l=; { read -r l <"/proc/$h/stat"; } 2>/dev/null; case $l in *") Z "*|"") o=;; esac',
    'if [ "$j" = "$m" ] || [ "$o" != "$b" ] || ! [ "$g" -gt "$t" ] 2>/dev/null; then',
    `  j=$m; printf '%s %s %s\\n%s\\n' "$$" "$((t + ${Math.ceil(seconds)}))" "$b" "$m" >./serve || exit 1`,
    'fi; printf %s "$j"',
  ];
  return {
    intent: "take the lease of quorate serve",
    script: script.join("\n"),
    answer: (text) => (text.trim() === "" ? undefined : answer(parseHolder(text))),
  };
}
