import type { Ending } from "./ending.js";

export const conflictingVariable: Ending = {
  id: "conflicting-variable",
  texts: ["conflicting environment variable"],
  cause: "a setting is both a variable and a flag",
  remedy: "remove the variable",
  explain: ({ member, event, start }) => {
    const variable = event?.fields["variable"] ?? "";
    const show = member.service?.showCommand;
    return {
      clause: `${variable} is set in its environment and also on its command line`,
      what: `${variable} is set in the environment of ${member.name}, and also as a flag`,
      next:
        show === undefined
          ? `remove ${variable} from its environment, and ${start}`
          : `\`${show}\` shows where the environment comes from: remove ${variable} there, and ${start}`,
      restoreIsUseless: true,
    };
  },
};
