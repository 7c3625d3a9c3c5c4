/** A draft → the text of cluster.yaml with comments. Reading the text returns the same values. */
import type { Draft, DraftMember } from "./draft.ts";

/** The sections in the order of the file, and the comment above each. */
const remarks: Readonly<Record<keyof Draft, string>> = {
  name: "",
  "allow-single": "",
  "allow-even": "",
  "accept-logged-input": "",
  hosts: "Where the members live: Linux hosts reached by ssh, processes on this machine, or nodes of kubeadm.",
  members: "Every member's name, and the address that the others dial.",
  ssh: "SSH options for the hosts. Your own OpenSSH configuration decides everything that is not set here.",
  etcd: "Version and settings of etcd. Without a version: the newest that the rules allow.",
  tls: "Mutual TLS is on unless this says `off`.",
  auth: "Users and roles of etcd, beside root, which is quorate itself. `export` and `certs issue` add theirs.",
  metrics: "Listeners for metrics, besides the client port.",
  paths: "Directories on the hosts.",
  service: "How etcd is run.",
  release: "Where etcd's binaries come from.",
  backup: "Backups: where they go, how often, and how long they are kept.",
  drill: "Drills that `quorate serve` starts.",
  clients: "Programs whose endpoints and certificates `quorate up` keeps current.",
  consumers: "For `quorate export env`.",
  maintenance: "What `quorate serve` may do by itself, and when.",
  heal: "Whether `quorate serve` repairs members by itself.",
  state: "Your own records: the CA, journals, and for local clusters the members themselves.",
};

export function writeSpec(draft: Draft): string {
  const whole = { ...draft, members: compact(draft.members) };
  const sections = Object.entries(remarks).flatMap(([key, remark]) => {
    const lines = emitEntry(key, whole[key as keyof Draft], 0);
    if (lines.length === 0) return [];
    return [remark === "" ? lines.join("\n") : `\n# ${remark}\n${lines.join("\n")}`];
  });
  return `# What \`quorate up\` builds. Every field: docs/reference/cluster-file.md\n${sections.join("\n")}\n`;
}

/** The short form `name: address`, when no member has other fields. */
function compact(members: Draft["members"]): Draft["members"] {
  if (!Array.isArray(members) || members.length === 0) return members;
  const names = new Set(members.map((member) => member.name));
  const plain = members.every((member: DraftMember) =>
    Object.keys(member).every((key) => key === "name" || (key === "address" && member.address !== undefined)),
  );
  if (!plain || names.size !== members.length) return members;
  return Object.fromEntries(members.map(({ name, address }) => [name, address ?? {}]));
}

/** Values that can be written as YAML and read back unchanged. */
export type Emittable = string | undefined | readonly Emittable[] | { readonly [key: string]: Emittable };

/** Lines of `key: value`. Omits undefined and empty lists and mappings, except for members. */
export function emitEntry(key: string, value: Emittable, depth: number): string[] {
  const label = `${"  ".repeat(depth)}${scalar(key)}:`;
  if (value === undefined) return [];
  if (typeof value === "string") return [`${label} ${scalar(value)}`];
  if (isList(value)) return value.length === 0 ? [] : [label, ...value.flatMap((item) => emitItem(item, depth + 1))];
  const inner = emitMapping(value, depth + 1, key === "members");
  return inner.length === 0 ? [] : [label, ...inner];
}

function emitMapping(value: { readonly [key: string]: Emittable }, depth: number, keepEmpty: boolean): string[] {
  return Object.entries(value).flatMap(([key, inner]) => {
    const lines = emitEntry(key, inner, depth);
    return lines.length === 0 && keepEmpty ? [`${"  ".repeat(depth)}${scalar(key)}:`] : lines;
  });
}

function emitItem(item: Emittable, depth: number): string[] {
  const dash = `${"  ".repeat(depth)}- `;
  if (typeof item === "string") return [`${dash}${scalar(item)}`];
  if (item === undefined || isList(item)) return [];
  const lines = emitMapping(item, depth + 1, false);
  return lines.map((line, index) => (index === 0 ? `${dash}${line.trimStart()}` : line));
}

/** Unquoted when every YAML parser reads the same text, else quoted. Escapes `${NAME}`, so that it is not replaced. */
function scalar(text: string): string {
  const kept = text.replace(/\$\{[^}]*\}/g, (whole) => `$${whole}`);
  const plain = /^[A-Za-z0-9/.]([A-Za-z0-9_./@+=%,:*-]*[A-Za-z0-9_./@+=%*-])?( [A-Za-z0-9_./@+=%*-]+)*$/.test(kept);
  return plain && !/^(null|yes|no|y|n|on)$/i.test(kept) ? kept : JSON.stringify(kept);
}

const isList = (value: Emittable): value is readonly Emittable[] => Array.isArray(value);
