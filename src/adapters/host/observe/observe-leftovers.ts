/**
 * Finds what may be left besides the paths in a question: releases of any version, folders that were moved aside, and
 * other units and processes that start etcd from the same binaries folder.
 */
import { posix } from "node:path";
import type { BinaryUser, HostQuestion } from "../host.js";
import type { Sections } from "./observe-sections.js";
import { quotePath } from "../quote.js";

/** The folders from which systemd reads units. */
const unitFolders = [
  "/etc/systemd/system",
  "/run/systemd/system",
  "/usr/local/lib/systemd/system",
  "/usr/lib/systemd/system",
  "/lib/systemd/system",
];

export function leftoversScript({ binaries, data, folders = [data], service }: HostQuestion): string[] {
  const moved = folders
    .map(quotePath)
    .flatMap((path) => [`${path}.aside-*`, `${path}.removed-*`])
    .concat(`${quotePath(service.unitPath)}.d/*.before-quorate`)
    .join(" ");
  const script = [`s moved; for f in ${moved}; do if [ -e "$f" ] || [ -L "$f" ]; then echo "$f"; fi; done`];
  if (binaries === undefined) return script;
  const folder = quotePath(binaries);
  const units = [...new Set([...unitFolders, posix.dirname(service.unitPath)])]
    .map(quotePath)
    .map((path) => `${path}/*.service ${path}/*.service.d/*.conf`)
    .join(" ");
  return [
    ...script,
    `z=; s sealed; for f in ${folder}/etcd-v*; do if [ -f "$f/manifest" ]; then z=1; echo "$f"; fi; done`,
    `if [ -n "$z" ]; then`,
    `  s units; grep -lsF -e ${folder}/ -- ${units}`,
    `  z=$(readlink -f -- ${folder}); s programs; ls -l /proc/[0-9]*/exe 2>/dev/null | grep -F -e "-> $z/"; fi`,
  ];
}

export function binaryUsersOf(sections: Sections): BinaryUser[] {
  const processes = sections.lines("programs").flatMap((line) => {
    const [, pid, program] = /\/proc\/(\d{1,10})\/exe -> (.+)$/.exec(line) ?? [];
    return pid === undefined || program === undefined ? [] : [{ pid: Number(pid), program }];
  });
  return [...[...new Set(sections.lines("units"))].map((unit) => ({ unit })), ...processes];
}
