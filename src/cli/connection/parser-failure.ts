import { CommanderError, type Command } from "commander";
import { needsHosts } from "../../cluster-file/needs-hosts.js";
import { messageWithoutPasswords } from "./passwords.js";

/** What to report when the parser refuses a command line. */
export function parserFailure(error: CommanderError, argv: readonly string[], command: Command | undefined): Error {
  const namesEndpoints = argv.some((word) => /^--(endpoints|preset|discovery-srv)(=|$)/.test(word));
  const has = (flag: string): boolean => command?.options.some(({ long }) => long === flag) === true;
  const usesOnlyHosts = has("--sudo-password-file") && !has("--endpoints") && command?.name() !== "adopt";
  if (error.code === "commander.unknownOption" && namesEndpoints && usesOnlyHosts) return needsHosts();
  return new CommanderError(error.exitCode, error.code, messageWithoutPasswords(error.message, argv));
}
