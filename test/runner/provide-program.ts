import { fetchLists, install, isDebian, isHere } from "../../scripts/apt.mjs";
import { packageOf } from "../support/programs.ts";
import { isRoot } from "./namespaces.ts";

/** Installs a program of the distribution, where this user can. @returns why it cannot be had, or nothing */
export function provideProgram(name: string): string | undefined {
  if (!isHere(name) && isDebian() && isRoot() && fetchLists()) install([packageOf(name)]);
  return isHere(name) ? undefined : `it needs ${name}: \`apt-get install ${packageOf(name)}\``;
}
