/** The scripts that move manifests. A pod stays stopped while its manifest is away, so nothing is enabled or disabled. */
import { posix } from "node:path";
import { invariant } from "../../../../base/errors/errors.ts";
import { quotePath } from "../../quote.ts";
import { timeoutAfter, type Controls, type Control, type ControlContext } from "../controls.ts";
import { controlPlaneArguments, etcdArguments, stoppedManifest } from "./manifests.ts";

const folder = "host/places/static-pod";

/** The control plane keeps no state, and its API server would wait half a minute for its watches. */
const controlPlaneGraceSeconds = 1;

/** As end-back-off.sh waits, and the restart of kubelet after it. */
const backOffSeconds = 30;

const tenths = (seconds: number): number => Math.ceil(seconds * 10);

export const controlPlaneControls: Record<"stop" | "start", (node: Pick<ControlContext, "unitPath">) => Control> = {
  stop: ({ unitPath }) => ({
    intent: "stop the control plane",
    file: `${folder}/stop.sh`,
    args: [tenths(controlPlaneGraceSeconds), ...controlPlaneArguments(unitPath)],
    timeoutMs: timeoutAfter(controlPlaneGraceSeconds),
  }),
  start: ({ unitPath }) => ({
    intent: "start the control plane",
    file: `${folder}/start-control-plane.sh`,
    args: [quotePath(unitPath), ...controlPlaneArguments(unitPath)],
    timeoutMs: timeoutAfter(120),
  }),
};

export const controls: Controls = {
  arrange: (actions) => actions,
  reload: () => undefined,
  enable: () => undefined,
  disable: () => undefined,
  start: (_action, { unitPath, state }) => ({
    intent: `start the pod of ${unitPath}`,
    file: `${folder}/start.sh`,
    args: [unitPath, stoppedManifest(unitPath), posix.join(state, "bootstrap.env")].map(quotePath),
    timeoutMs: timeoutAfter(backOffSeconds),
  }),
  stop: ({ graceSeconds }, { unitPath }) => ({
    intent: `stop the pod of ${unitPath}`,
    file: `${folder}/stop.sh`,
    args: [tenths(graceSeconds), ...etcdArguments(unitPath)],
    timeoutMs: timeoutAfter(graceSeconds),
  }),
  forgetStarts: () => ({ intent: "remove the record of etcd's starts", file: `${folder}/forget-starts.sh`, args: [] }),
  hasSystemd: true,
  trial() {
    invariant(false, "a static pod is not tried, since its manifest does not change");
  },
  controlPlane: controlPlaneControls,
};
