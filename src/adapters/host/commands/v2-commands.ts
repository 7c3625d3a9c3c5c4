/** Commands for the keys of the v2 API in a member's data. */
import { posix } from "node:path";
import type { HostAction } from "../action.ts";
import type { Command } from "./command.ts";
import { quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

export function checkV2Store(action: Extract<HostAction, { do: "check-v2-store" }>): Command {
  const { etcdutl, data, state, answer } = action;
  const snapshots = posix.join(data, "member", "snap");
  const wal = action.wal ?? posix.join(data, "member", "wal");
  return {
    intent: `search for keys of the v2 API in ${data}`,
    script: shellScript("host/scripts/check-v2-store.sh", [etcdutl, snapshots, wal, state].map(quotePath)),
    timeoutMs: 300_000,
    answer: (stdout) => answer(stdout.trim()),
  };
}
