import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { Ending } from "./ending.ts";
import { aboutUnknownFlag } from "./unknown-flag.ts";

export const invalidFlag: Ending = {
  id: "invalid-flag",
  texts: ["flag provided but not defined", "failed to verify flags", "couldn't find local name"],
  cause: "this version of etcd does not have a flag, or refuses its value",
  remedy: "remove or correct the flag",
  explain: ({ member, event, start }) => {
    const { unknown, flag, settings = flag } = event?.fields ?? {};
    const named =
      settings
        ?.split(" ")
        .map((one) => `--${one}`)
        .join(" or ") ?? "the setting that the line is about";
    const refused = flag === undefined ? "refuses its settings" : `refuses the value of --${flag}`;
    const fault = unknown === undefined ? refused : `has no flag --${unknown}`;
    const members = [member.name];
    const correction: Remedy =
      unknown === undefined
        ? { kind: "change-settings", members, change: `correct ${named}` }
        : { kind: "change-settings", members, change: `remove or correct --${unknown}` };
    return {
      clause: `its etcd ${fault}`,
      what: `the etcd of ${member.name} ${fault}`,
      signs: unknown === undefined ? [] : aboutUnknownFlag(unknown),
      remedies: [correction, start],
      restoreIsUseless: true,
    };
  },
};
