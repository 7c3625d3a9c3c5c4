/** The scripts that call systemctl. */
import { posix } from "node:path";
import type { HostAction } from "../../host.ts";
import { quote, quotePath, quoteUnit } from "../../quote.ts";
import { timeoutAfter, type ActionOf, type Control, type ControlContext, type Controls } from "../controls.ts";

const folder = "host/places/systemd";

/** A database such as PostgreSQL may take long to shut down. */
export const dependentsSeconds = 300;

/** Has the units that a stop has taken down, so that a later run starts them too. */
export const dependentsFile = ({ state }: ControlContext): string => quotePath(posix.join(state, "stopped-units"));

export const revive = ({ unit, dependents = [] }: ActionOf<"revive">): Control => ({
  intent: `start ${unit}`,
  file: `${folder}/revive.sh`,
  args: [quoteUnit(unit), ...dependents.map(quote)],
});

export const holding: Pick<Controls, "hold" | "release"> = {
  hold: ({ unit, isStopped }) => ({
    intent: `keep ${unit} from starting`,
    file: `${folder}/hold.sh`,
    args: [quoteUnit(unit), Number(isStopped)],
    timeoutMs: timeoutAfter(20),
  }),
  release: ({ unit }) => ({ intent: `let ${unit} start again`, file: `${folder}/release.sh`, args: [quoteUnit(unit)] }),
};

export const controls: Controls = {
  ...holding,
  arrange: reloadLast,
  reload: () => ({ intent: "reload systemd's unit files", file: `${folder}/reload.sh`, args: [] }),
  enable: ({ unit }, context) => ({
    intent: `enable ${unit}`,
    file: `${folder}/enable.sh`,
    args: [quoteUnit(unit), ...reloadOption(context)],
  }),
  disable: ({ unit }, context) => ({
    intent: `disable ${unit}`,
    file: `${folder}/disable.sh`,
    args: [quoteUnit(unit), ...reloadOption(context)],
  }),
  start: ({ unit }, context) => ({
    intent: `start ${unit}`,
    file: `${folder}/start.sh`,
    args: [quoteUnit(unit), dependentsFile(context)],
  }),
  stop({ unit, graceSeconds, isFinal = false, isBrief = false, clientUnits = [] }, context) {
    // For timeout(1), 0 means no limit.
    const grace = Math.max(0.1, graceSeconds);
    const ofClients = clientUnits.length === 0 ? [] : [Number(isBrief), ...clientUnits.map(quote)];
    return {
      intent: `stop ${unit}`,
      file: `${folder}/stop.sh`,
      args: [quoteUnit(unit), grace, dependentsFile(context), Number(isFinal), ...ofClients],
      timeoutMs: timeoutAfter(grace + dependentsSeconds),
    };
  },
  revive,
  hasSystemd: true,
  trial: ({ unit }, { seconds, logLines }) => ({
    file: `${folder}/trial.sh`,
    args: [quoteUnit(unit), seconds, logLines],
  }),
};

const reloadOption = ({ later }: ControlContext): string[] =>
  later.some((action) => action.do === "reload-units") ? [quote("--no-reload")] : [];

/** systemctl enables a unit from its file on disk, so enabling can come first: one reload then serves both. */
function reloadLast(actions: readonly HostAction[]): HostAction[] {
  const ordered: HostAction[] = [];
  for (const action of actions) {
    const overtakes = ordered.at(-1)?.do === "reload-units" && (action.do === "enable" || action.do === "disable");
    if (overtakes) ordered.splice(-1, 0, action);
    else ordered.push(action);
  }
  return ordered;
}
