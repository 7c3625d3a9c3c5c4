/** A member as a plain process that a run script starts. Nothing restarts it. */
import { dirname, join } from "node:path";
import { adviceWord } from "../../../../base/errors/advice.js";
import type { MemberSpec } from "../../../../cluster-file/spec.js";
import type { Supervisor } from "../supervisor.js";
import { controls } from "./controls.js";
import { factsIn, observationScripts } from "./observe.js";
import { renderRunScript } from "./run-script.js";

const stop = ({ paths }: MemberSpec): string => `kill $(cut -d' ' -f1 ${adviceWord(join(paths.state, "etcd.pid"))})`;

export const plainProcess: Supervisor = {
  switchesUser: false,
  startsAtBoot: false,
  knowsReadiness: false,
  render: ({ member, argv, environment, variableFiles, bootstrapFile }) => ({
    mode: "0755",
    text: renderRunScript({
      execStart: argv,
      environment,
      variableFiles,
      environmentFile: bootstrapFile,
      workingDirectory: dirname(member.paths.data),
    }),
  }),
  unmetNeeds: () => [],
  contains: () => false,
  loadedSettings: () => undefined,
  observationScripts,
  factsIn,
  logSource: ({ paths }) => ({
    kind: "file",
    path: join(paths.state, "etcd.log"),
    record: join(paths.state, "etcd.pid"),
  }),
  controls,
  advice: {
    show: ({ paths }) => `cat ${adviceWord(paths.unit)}`,
    stop,
    keepStopped: stop,
  },
};
