/** What was found on the machine on which quorate runs. */
import { valueOf } from "../discovery/discovered-member.ts";
import type { FoundHere } from "./find-here.ts";

/** In a sentence, such as "the unit etcd (member a, not running)". */
export function titleOfFound(found: FoundHere): string {
  const { runner, id, member, observed } = found;
  const titles = {
    unit: `the unit ${id}`,
    process: `the process ${id}`,
    kubeadm: "the static pod of kubeadm",
    rke2: "the static pod of RKE2",
    k3s: "the etcd inside k3s",
  };
  const name = valueOf(member.flags, "name");
  const isDown = member.process === undefined && (runner !== "k3s" || observed.service.state === "failed");
  const details = [...(name === undefined ? [] : [`member ${name}`]), ...(isDown ? ["not running"] : [])];
  return details.length === 0 ? titles[runner] : `${titles[runner]} (${details.join(", ")})`;
}

/** @returns undefined when root would see no more */
export function rootNote({ runner, member, observed }: FoundHere): string | undefined {
  if (observed.root) return undefined;
  // Only its owner can see the program of a process.
  if (runner === "process" && member.process?.executable !== "") return undefined;
  const repairs = runner === "unit" || runner === "kubeadm" ? ", and could repair it" : "";
  return `with sudo, quorate would also read its variables, certificates, log and data${repairs}`;
}

/** @returns undefined when the files with the member's settings were read */
export const settingsNote = ({ member: { configurationFault: fault } }: FoundHere): string | undefined =>
  fault && `${fault.path} ${fault.what}, so etcd's ports and directories may differ from those that quorate assumes`;
