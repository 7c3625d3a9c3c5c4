/** The backup locations, keys and password files of a command line, for the commands that it advises. */
import type { Command } from "commander";
import { keyFlags, repeatedFlags } from "../../base/errors/repeated-flags.ts";
import { callOf } from "../parser/tree.ts";

/** Such a path, as from `<(…)`, leads nowhere in the next command. */
const descriptor = /^\/(?:dev\/(?:stdin$|fd\/)|proc\/self\/fd\/)/;

export function keyWordsOf(command: Command): string[] {
  const repeated = repeatedFlags(callOf(command).split(" "));
  const values = command.opts<Record<string, string | string[] | undefined>>();
  return keyFlags.flatMap((flag) => {
    const option = command.options.find(({ long }) => long === flag);
    if (option === undefined || !repeated.includes(flag)) return [];
    const given = [values[option.attributeName()] ?? []].flat();
    return given.filter((value) => !descriptor.test(value)).flatMap((value) => [flag, value]);
  });
}
