/** Observes a member by its process ID file. Pure; accepts any output. */
import type { HostQuestion, PathStat } from "../../host.js";
import { logTailIn, processArguments, processIn } from "../../observe/observe-process.js";
import type { Sections } from "../../observe/observe-sections.js";
import { quotePath } from "../../quote.js";
import type { ScriptCall } from "../controls.js";
import type { SupervisorFacts } from "../supervisor.js";

export const observationScripts = (question: HostQuestion): ScriptCall[] => [
  { file: "host/places/process/observe.sh", args: [quotePath(question.state), ...processArguments(question)] },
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
    stopEffects: [],
  };
}
