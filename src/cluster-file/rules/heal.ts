/** Healing: its limits, its spares, and the zones by which a spare is chosen. */
import { healLimits } from "../heal.ts";
import type { Problem } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { addresses } from "./addresses.ts";
import { hosts } from "./hosts.ts";
import { listenUrls } from "./listen.ts";
import { distinctMembers } from "./members.ts";
import { names } from "./names.ts";
import { paths } from "./paths.ts";
import { ports } from "./ports.ts";
import { references } from "./references.ts";

export const heal = (candidate: Candidate): Problem[] => [...healLimits(candidate.file.heal), ...spares(candidate)];

const ofMembers = [names, distinctMembers, addresses, listenUrls, ports, hosts, paths, references];

/** A spare has to pass the rules for a member, together with the members. */
function spares(candidate: Candidate): Problem[] {
  const { spec, file, entries, spareEntries } = candidate;
  if (spareEntries.length === 0) return [];
  if (file.hosts === "local" || file.hosts === "kubeadm") return [unusable(file.hosts)];
  const members = [...spec.members, ...(spec.heal?.spares ?? [])];
  const together = { ...candidate, spec: { ...spec, members }, entries: [...entries, ...spareEntries] };
  const found = ofMembers.flatMap((rule) => rule(together)).filter((problem) => problem !== undefined);
  return [...found.filter(({ path }) => path[0] === "heal"), ...zones(together)];
}

const unusable = (kind: "local" | "kubeadm"): Problem => ({
  code: "E_SPEC",
  path: ["heal", "spares"],
  atKey: true,
  message:
    kind === "local"
      ? "spares cannot be used with `hosts: local`: all members are on this machine"
      : "spares cannot be used with `hosts: kubeadm`: only `kubeadm join` adds a node",
  next: "remove `spares`; members are still rebuilt in place",
});

function zones({ entries }: Candidate): Problem[] {
  const example = entries.find(({ zone }) => zone !== undefined);
  if (example === undefined) return [];
  return entries
    .filter(({ zone }) => zone === undefined)
    .map(({ name, nameAt }) => ({
      ...nameAt,
      code: "E_SPEC_MISSING",
      message: `${name} has no zone, although ${example.name} has one`,
      next: "give every member and every spare a `zone`, or none",
    }));
}
