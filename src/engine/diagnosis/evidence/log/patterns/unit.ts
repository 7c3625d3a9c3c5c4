/** What systemd says about the text of etcd's unit, and about the variables in it. */
import type { LineFacts, LogPattern } from "../pattern.ts";
import { ifOfEtcd } from "./supervisors.ts";

export type UnitFault = "continuation" | "second-start" | "masked" | "refused" | "ignored";

/** Other unknown keys are left out: as a rule they are settings of a newer systemd, which etcd does not need. */
const faultTexts: Readonly<Record<UnitFault, readonly string[]>> = {
  continuation: ["Unknown lvalue '-", "Unknown key name '-", "Unknown key '-", "Missing '='"],
  "second-start": ["more than one ExecStart"],
  masked: [".service is masked", "Unit is masked"],
  refused: [
    "has a bad unit file setting",
    "is not loaded properly",
    "Unit configuration has fatal error",
    "lacks both ExecStart",
    "lacks ExecStart",
    "has no ExecStart",
    "Executable path is not absolute",
    "a valid executable name nor an absolute path",
    "Invalid section header",
  ],
  ignored: [
    "Assignment outside of section",
    "Unknown section '",
    "Unbalanced quoting",
    "Trailing garbage",
    "nvalid environment assignment",
    "Unknown lvalue 'ETCD_",
    "Unknown key name 'ETCD_",
    "Unknown key 'ETCD_",
  ],
};

/** Units have such variables for further flags, and they are meant to be empty. */
const optional = /(?:ARGS|OPTS|OPTIONS|FLAGS)$/;
/** The unit of Red Hat's package refers to these, and its environment file sets them. */
const packaged = ["ETCD_NAME", "ETCD_DATA_DIR", "ETCD_LISTEN_CLIENT_URLS"];
const mostNames = 6;

export const variablesIn = (text: string): string[] =>
  [...text.matchAll(/\$[{(]?([A-Z_][A-Z\d_]{1,60})/g)].map(([, name = ""]) => name);

function factsOf(names: readonly string[]): LineFacts | undefined {
  const needed = [...new Set(names)].filter((name) => !optional.test(name)).slice(0, mostNames);
  return needed.length === 0 ? undefined : { fields: { variables: needed.join(" ") } };
}

export const unitPatterns: readonly LogPattern[] = [
  ...Object.entries(faultTexts).map(([fault, texts]) => ({
    kind: "unit-broken",
    texts,
    label: "systemd complains about its unit",
    read: ifOfEtcd(() => ({ subject: fault, fields: { fault } })),
  })),
  {
    kind: "variable-unset",
    texts: ["unset environment variable evaluates to an empty string", "variable name evaluates to an empty string"],
    read: ifOfEtcd((message) => factsOf(message.split("empty string: ")[1]?.match(/\w{1,60}/g) ?? [])),
  },
  {
    // `systemctl status` prints the command as it is written, whether or not its variables are set.
    kind: "variable-used",
    texts: [" ExecStart="],
    isGeneral: true,
    read: ifOfEtcd((message) => {
      const names = message.startsWith("Process: ") ? variablesIn(message) : [];
      return names.every((name) => packaged.includes(name)) ? undefined : factsOf(names);
    }),
  },
];
