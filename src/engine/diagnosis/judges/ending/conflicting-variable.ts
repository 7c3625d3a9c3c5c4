/** A flag such as `--data-dir="${ETCD_DATA_DIR}"` would be empty without its variable, so there the flag has to go. */
import { byHand, joined, onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { everyFlag, variableOf } from "../../../../cluster-file/flags/lines.ts";
import type { Ended, Ending } from "./ending.ts";

export const conflictingVariable: Ending = {
  id: "conflicting-variable",
  texts: ["conflicting environment variable"],
  cause: "a setting is both a variable and a flag",
  remedy: "remove the flag if it repeats the variable, and otherwise the variable",
  explain: (ended) => {
    const { member, event, start } = ended;
    const variable = event?.fields["variable"] ?? "the variable that the whole line names";
    return {
      clause: `${variable} is set in its environment and also on its command line`,
      what: `${variable} is set in the environment of ${member.name}, and also as a flag`,
      remedies: [...removalOf(variable, ended), start],
      restoreIsUseless: true,
    };
  },
};

function removalOf(variable: string, { evidence, member }: Ended): Remedy[] {
  const { name, repeatedFlags = [], hasAllSettings } = member;
  const removeVariable: Remedy = { kind: "remove-variables", member: name, variables: [variable] };
  const removeFlags = (flags: readonly string[]): Remedy => ({ kind: "remove-flags", members: [name], flags });
  // quorate and kubeadm write the values into their flags, and would write the flags again.
  if (evidence.access.kind === "cluster-file") return [removeVariable];
  const flag = everyFlag.find((one) => variableOf(one) === variable);
  if (flag === undefined)
    return [byHand`remove the flag if it takes its value from ${variable}, and otherwise that variable`];
  // etcd names only the first conflict, so all of this kind go at once.
  if (repeatedFlags.includes(flag)) return [removeFlags(repeatedFlags)];
  const reference = `\${${variable}}`;
  if (hasAllSettings === true)
    return [
      byHand`where the command line of ${name} uses ${reference}, write its value`,
      joined(", and ", removeVariable),
    ];
  return [onlyIf(`the flag is written as --${flag}=${reference}`, removeFlags([flag])), otherwise(removeVariable)];
}
