/** The scripts that stop and start somebody else's unit, and hold it during a repair. Its files stay as they are. */
import { quote, quoteUnit } from "../../quote.ts";
import { timeoutAfter, type Controls } from "../controls.ts";
import { controls as ofUnit, dependentsFile, dependentsSeconds, holding, revive } from "../systemd/controls.ts";

export const controls: Controls = {
  ...holding,
  arrange: (actions) => actions,
  reload: () => undefined,
  enable: () => undefined,
  disable: () => undefined,
  start: (action, context) => ofUnit.start(action, context),
  stop({ unit, graceSeconds, isFinal = false }, context) {
    const { program = "", name = "" } = context.place?.container ?? {};
    const grace = Math.max(1, Math.ceil(graceSeconds));
    return {
      intent: `stop ${unit}`,
      file: "host/places/owners-unit/stop.sh",
      args: [quoteUnit(unit), grace, dependentsFile(context), Number(isFinal), quote(program), quote(name)],
      timeoutMs: timeoutAfter(2 * grace + dependentsSeconds),
    };
  },
  tryStop: ({ unit }) => ({
    intent: `make sure that ${unit} can be stopped and started`,
    file: "host/places/owners-unit/try-stop.sh",
    args: [quoteUnit(unit)],
  }),
  revive,
  hasSystemd: true,
  trial: (action, limits) => ofUnit.trial(action, limits),
};
