/** The ETCDCTL_* variables. Each has the name and the values of a flag, and an empty one counts as not set. */
import { InvalidArgumentError, type Option } from "commander";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Terminal } from "../terminal.ts";
import { accessOptions, placeOptions, type AccessFlags } from "./flags.ts";

const variableOf = (option: Option): string | undefined => {
  if (option.name() === "password-file") return "QUORATE_PASSWORD_FILE";
  return ["preset", "here", "listen-metrics-urls", ...placeOptions().map((one) => one.name())].includes(option.name())
    ? undefined
    : `ETCDCTL_${option.name().toUpperCase().replaceAll("-", "_")}`;
};

/** Whether the variables are about a cluster, and not only about timeouts or etcdctl's output. */
export const variablesNameCluster = (env: Terminal["env"]): boolean =>
  ["ENDPOINTS", "DISCOVERY_SRV", "CACERT", "CERT", "USER", "AUTH_JWT_TOKEN"].some(
    (name) => (env[`ETCDCTL_${name}`] ?? "") !== "",
  );

/** Variables with a user may be meant for any other cluster, so these give only a password for `--user`. */
export const passwordVariables = (env: Terminal["env"]): AccessFlags => ({
  password: env["ETCDCTL_PASSWORD"] || undefined,
  passwordFile: env["QUORATE_PASSWORD_FILE"] || undefined,
});

/** @param flags their variables are not read @throws QuorateError E_USAGE */
export function flagsInVariables(env: Terminal["env"], flags: AccessFlags): AccessFlags {
  const entries = accessOptions().flatMap((option) => {
    const variable = variableOf(option);
    const text = variable && env[variable];
    return !text || option.attributeName() in flags ? [] : [[option.attributeName(), parse(option, variable, text)]];
  });
  return Object.fromEntries(entries);
}

function parse(option: Option, variable: string, text: string): unknown {
  try {
    return option.parseArg === undefined ? text : option.parseArg<unknown>(text, undefined);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new QuorateError("E_USAGE", `${variable} cannot be ${JSON.stringify(text)}. ${error.message}`, {
      next: "correct or unset the variable",
    });
  }
}
