/** Observes a member by its process ID file. Pure; accepts any output. */
import { linesSince } from "../../../../base/files/log-lines.ts";
import type { HostQuestion, PathStat } from "../../host.ts";
import { logTailIn, processArguments, processIn } from "../../observe/observe-process.ts";
import type { Sections } from "../../observe/observe-sections.ts";
import { quotePath } from "../../quote.ts";
import type { ScriptCall } from "../controls.ts";
import type { SupervisorFacts } from "../supervisor.ts";

export const observationScripts = (question: HostQuestion): ScriptCall[] => [
  {
    file: "host/places/process/observe.sh",
    args: [quotePath(question.state), ...processArguments(question), Number(question.streams === true)],
  },
];

export function factsIn(sections: Sections, _question: HostQuestion, runScript: PathStat | undefined): SupervisorFacts {
  const run = sections.all("run")[0]?.words[0];
  const installed = runScript?.kind === "file";
  return {
    service: {
      installed,
      enabled: installed,
      needsReload: false,
      state: run === "alive" ? "running" : run === "dead" ? "failed" : "stopped",
      ...processIn(sections),
      restarts: 0,
      logTail: logTailIn(sections),
    },
    ...(sections.has("streams") && { streamLog: streamLogIn(sections) }),
    stopEffects: [],
  };
}

/** Without the time of the start, no line is known to be of this process. */
function streamLogIn(sections: Sections): string[] {
  const [time = ""] = sections.all("streams")[0]?.words ?? [];
  const [, seconds, fraction] = /^(\d+)\.(\d{3})?/.exec(time) ?? [];
  if (seconds === undefined) return [];
  // BusyBox's date has no fractions, and an earlier process may have logged in the same second.
  return linesSince(sections.lines("streams"), 1_000 * Number(seconds) + Number(fraction ?? 1_000));
}
