/**
 * Finds what may be left besides the paths in a question: releases of any version, folders that were moved aside, and
 * other units and processes that start etcd from the same binaries folder.
 */
import type { BinaryUser, HostQuestion } from "../host.ts";
import type { Sections } from "./observe-sections.ts";
import { quoteOptionalPath, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

export function leftoversScript({ binaries, data, wal, folders = [data], service }: HostQuestion): string[] {
  const places = new Set(wal === undefined ? folders : [...folders, wal]);
  const args = [quotePath(service.unitPath), quoteOptionalPath(binaries), ...[...places].map(quotePath)];
  return [shellScript("host/scripts/observe-leftovers.sh", args)];
}

export function binaryUsersOf(sections: Sections): BinaryUser[] {
  const processes = sections.lines("programs").flatMap((line) => {
    const [, pid, program] = /\/proc\/(\d{1,10})\/exe -> (.+)$/.exec(line) ?? [];
    return pid === undefined || program === undefined ? [] : [{ pid: Number(pid), program }];
  });
  return [...[...new Set(sections.lines("units"))].map((unit) => ({ unit })), ...processes];
}
