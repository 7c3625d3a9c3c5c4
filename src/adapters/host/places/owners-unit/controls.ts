/** The scripts that stop and start somebody else's unit. Nothing else is done to it. */
import { posix } from "node:path";
import { invariant } from "../../../../base/errors/errors.js";
import { quote, quotePath, quoteUnit } from "../../quote.js";
import { timeoutAfter, type ControlContext, type Controls } from "../controls.js";

const folder = "host/places/owners-unit";

/** Has the units that a stop has taken down, so that a later run starts them too. */
const dependentsFile = ({ state }: ControlContext): string => quotePath(posix.join(state, "stopped-units"));

function onlyOwnUnits(): never {
  invariant(false, "only quorate's own units are killed and tried");
}

export const controls: Controls = {
  arrange: (actions) => actions,
  reload: () => undefined,
  enable: () => undefined,
  disable: () => undefined,
  start: ({ unit }, context) => ({
    intent: `start ${unit}`,
    file: `${folder}/start.sh`,
    args: [quoteUnit(unit), dependentsFile(context)],
  }),
  stop({ unit, graceSeconds }, context) {
    const { program = "", name = "" } = context.place?.container ?? {};
    const grace = Math.max(1, Math.ceil(graceSeconds));
    return {
      intent: `stop ${unit}`,
      file: `${folder}/stop.sh`,
      args: [quoteUnit(unit), grace, dependentsFile(context), quote(program), quote(name)],
      timeoutMs: timeoutAfter(2 * grace + dependentsSeconds),
    };
  },
  kill: onlyOwnUnits,
  trial: onlyOwnUnits,
};

/** A database such as PostgreSQL may take long to shut down. */
const dependentsSeconds = 300;
