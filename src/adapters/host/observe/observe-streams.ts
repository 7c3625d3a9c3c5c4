/** Asks a host for the lines in which its member has logged the Raft streams with its peers. */
import type { HostQuestion } from "../host.js";

/** Lines of the journal that are searched, and matching lines that are returned; the newest of each. */
const searchedLines = 5_000;
const returnedLines = 200;

/** Follows the part about the unit, which has put the ID of the last start into $i. */
export function streamsScript({ streams = false, service }: HostQuestion): string[] {
  if (!streams || service.kind !== "systemd") return [];
  return [
    'if [ -d /run/systemd/system ] && [ -n "$i" ]; then',
    "  s streams",
    `  journalctl --quiet --no-pager -o cat -n ${searchedLines} "_SYSTEMD_INVOCATION_ID=$i" 2>/dev/null |`,
    `    grep -F 'TCP streaming connection' | tail -n ${returnedLines}`,
    "fi",
  ];
}
