/** A member as a plain process that a run script starts. Nothing restarts it. */
import { dirname, join } from "node:path";
import { adviceWord } from "../../../../base/errors/advice.ts";
import type { MemberSpec } from "../../../../cluster-file/spec.ts";
import type { Supervisor } from "../supervisor.ts";
import { controls } from "./controls.ts";
import { factsIn, observationScripts } from "./observe.ts";
import { renderRunScript } from "./run-script.ts";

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
