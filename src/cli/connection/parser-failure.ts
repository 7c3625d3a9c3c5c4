import type { CommanderError } from "commander";
import { QuorateError } from "../../base/errors/errors.ts";
import { needsHosts } from "../../cluster-file/needs-hosts.ts";
import { hintFor } from "../parser/hints.ts";
import type { Tree } from "../parser/tree.ts";
import { messageWithoutPasswords } from "./passwords.ts";

/** What to report when the parser refuses a command line. */
export function parserFailure(error: CommanderError, argv: readonly string[], tree: Tree | undefined): Error {
  const command = tree?.command;
  const namesEndpoints = argv.some((word) => /^--(endpoints|preset|discovery-srv)(=|$)/.test(word));
  const has = (flag: string): boolean => command?.options.some(({ long }) => long === flag) === true;
  const usesOnlyHosts = has("--sudo-password-file") && !has("--endpoints") && command?.name() !== "adopt";
  if (error.code === "commander.unknownOption" && namesEndpoints && usesOnlyHosts) return needsHosts();
  const next = tree && hintFor(error, tree);
  // commander's guess by spelling, on its second line, would compete with the hint.
  const [first = ""] = error.message.split("\n(Did you mean");
  const message = usageOf(messageWithoutPasswords(next === undefined ? error.message : first, argv));
  return new QuorateError("E_USAGE", message, next === undefined ? {} : { next });
}

/** Commander's own message without its "error: ", with its suggestion on the same line. */
const usageOf = (message: string): string => message.replace(/^error: /, "").replaceAll(/\s*\n\s*/g, " ");
