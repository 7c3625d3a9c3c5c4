/** The scripts that start and stop a plain process. Nothing loads a run script, and nothing starts it at boot. */
import { quotePath } from "../../quote.ts";
import { timeoutAfter, type Controls } from "../controls.ts";

const folder = "host/places/process";
const becomeMember = { textOf: `${folder}/become-member.sh` };

/** How often stop.sh checks whether the process has ended. */
const checksPerSecond = 20;

export const controls: Controls = {
  arrange: (actions) => actions,
  reload: () => undefined,
  enable: () => undefined,
  disable: () => undefined,
  start: (_action, { unitPath, state }) => ({
    intent: `start ${unitPath}`,
    file: `${folder}/start.sh`,
    args: [quotePath(unitPath), quotePath(state), becomeMember],
  }),
  stop: ({ graceSeconds }, { unitPath, state }) => ({
    intent: `stop ${unitPath}`,
    file: `${folder}/stop.sh`,
    args: [quotePath(state), Math.max(1, Math.ceil(graceSeconds * checksPerSecond))],
    timeoutMs: timeoutAfter(graceSeconds),
  }),
  revive: (_action, { unitPath, state }) => ({
    intent: `start ${unitPath}`,
    file: `${folder}/revive.sh`,
    args: [quotePath(unitPath), quotePath(state), becomeMember],
  }),
  trial: ({ path }, { seconds, logLines }) => ({
    file: `${folder}/trial.sh`,
    args: [quotePath(path), seconds, logLines],
  }),
};
