/** Runs the owner's etcd outside of the owner's unit, with other settings. Pure. */
import { variableOf } from "../../../../cluster-file/flags/lines.ts";
import type { MachinePlace } from "../../../../cluster-file/place.ts";
import type { OwnersProgram } from "../supervisor.ts";
import { unitArgument, unitAssignment } from "../systemd/unit.ts";
import { unitLine } from "../systemd/unit-lines.ts";

export function programOf({ program, container }: MachinePlace): OwnersProgram | undefined {
  if (program === undefined || container !== undefined) return undefined;
  return {
    unitText({ unit, user, group, settings }) {
      const owners = unit && unitLine(`${unit.replace(/\.service$/, "")}.service`);
      // etcd ignores a variable that its version does not know, as it ignored that setting of the owner.
      const variables = Object.entries(settings).map(([flag, value]) => unitAssignment(variableOf(flag), value));
      const lines = [
        "[Unit]",
        // If quorate is killed meanwhile, the next start of the owner's unit ends this one first.
        ...(owners === undefined ? [] : [`Conflicts=${owners}`, `Before=${owners}`]),
        "[Service]",
        "Type=notify",
        `User=${unitLine(user)}`,
        `Group=${unitLine(group)}`,
        ...variables.map((assignment) => `Environment=${assignment}`),
        `ExecStart=${unitArgument(program)}`,
      ];
      return `${lines.join("\n")}\n`;
    },
  };
}
