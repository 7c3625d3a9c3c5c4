/**
 * A member in a pod, or in a container of Docker or Podman. Scripts run only in its helper, which has the files. The
 * state of its process, its start and its stop are the runtime's, and container-host.ts adds them.
 */
import { invariant } from "../../../../base/errors/errors.ts";
import { walFolder } from "../../observe/observe-process.ts";
import { quotePath } from "../../quote.ts";
import { dataAgeScript, observedDataAge } from "../in-place.ts";
import type { Supervisor } from "../supervisor.ts";

function byRuntime(): never {
  invariant(false, "no script starts or stops a container");
}

export const container: Supervisor = {
  switchesUser: false,
  startsAtBoot: false,
  knowsReadiness: false,
  restartSeconds: 20,
  render: () => ({ mode: "0600", text: "" }),
  unmetNeeds: () => [],
  contains: () => true,
  loadedSettings: () => undefined,
  observationScripts: (question) => [
    dataAgeScript(question),
    { file: "host/places/container/denied-data.sh", args: [question.data, walFolder(question)].map(quotePath) },
  ],
  factsIn: (sections) => ({
    service: {
      installed: true,
      enabled: true,
      needsReload: false,
      state: "stopped",
      pid: undefined,
      config: undefined,
      executable: undefined,
      restarts: 0,
      logTail: [],
    },
    dataAge: observedDataAge(sections),
    deniedPath: sections.lines("denied-data")[0],
  }),
  logSource: ({ name }) => ({ kind: "container", id: name }),
  controls: {
    arrange: (actions) => actions,
    reload: () => undefined,
    enable: () => undefined,
    disable: () => undefined,
    start: byRuntime,
    stop: byRuntime,
    trial: byRuntime,
  },
  advice: { show: () => "quorate doctor", stop: byRuntime, keepStopped: byRuntime },
};
