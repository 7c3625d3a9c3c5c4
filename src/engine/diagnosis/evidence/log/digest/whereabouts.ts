/** What the lines around etcd's own tell of where it runs. Every name that is kept is a plain word. */
import type { Origin } from "../../../../../platforms/site.ts";
import { bitnamiLog, prompt, type ParsedLine } from "../lines/parse-line.ts";

/** A line that introduces those after it: a command at a prompt, or a heading of `tail` or `minikube logs`. */
export interface Heading {
  /** Tells its lines from those under other headings; "" when it does not. */
  readonly place: string;
  readonly origin: Origin;
}

export function joinedOrigins(known: Origin | undefined, more: Origin | undefined): Origin | undefined {
  if (known === undefined || more === undefined) return known ?? more;
  const wrappers = [...new Set([...(known.wrappers ?? []), ...(more.wrappers ?? [])])];
  return { ...known, ...Object.fromEntries(Object.entries(more).filter(([, value]) => value !== undefined)), wrappers };
}

export const unitOfEtcd = /(?:^|[\s:])((?:[a-z][\w@.-]{0,60})?(?:etcd|k3s|rke2|k0scontroller)[\w@.-]{0,60}\.service)\b/;
const rancher =
  /\/var\/lib\/rancher\/(k3s|rke2)\/|^Starting (k3s|rke2) v|^(?:starting kubernetes: |Failed to reconcile with temporary etcd)/;

/** What the prefix of a line tells. */
export function originOfEnvelope({ envelope, program }: ParsedLine): Origin | undefined {
  const { wrapper, pod, container } = envelope;
  if (wrapper === undefined) return undefined;
  const wrappers = program === "k3s" || program === "rke2" || program === "k0s" ? [wrapper, program] : [wrapper];
  return { wrappers, pod, container };
}

export function originInText({ message, envelope, format, program }: ParsedLine): Origin | undefined {
  const head = message.slice(0, 400);
  const unit = format === "plain" && program !== "etcd" ? unitOfEtcd.exec(head)?.[1] : undefined;
  if (unit !== undefined) return ofUnit(unit);
  if (format === "text" && bitnamiLog.test(envelope.body.slice(0, 300))) return { wrappers: ["bitnami"] };
  if (/^==> (?:Bash debug is|Detected data from previous)/.test(head)) return { wrappers: ["bitnami"] };
  const found = rancher.exec(head);
  if (found !== null) return { wrappers: [found[1] ?? found[2] ?? (program === "rke2" ? program : "k3s")] };
  const [, field, value] = /^(Name|Namespace): +([a-z\d][a-z\d.-]{0,252})$/.exec(head) ?? [];
  if (field === "Namespace") return { wrappers: ["kubectl"], namespace: value };
  return value?.includes("etcd") === true ? { wrappers: ["kubectl"], pod: value } : undefined;
}

export function ofUnit(unit: string): Origin {
  return { wrappers: ["systemd", ...(/^(?:k3s|rke2|k0s)/.exec(unit) ?? [])], unit };
}

export function originOfDirectory(dataDir = ""): Origin | undefined {
  const [, ofRancher, ofBitnami] = /^\/var\/lib\/rancher\/(k3s|rke2)\/|^(?:\/opt)?\/(bitnami)\//.exec(dataDir) ?? [];
  const wrapper = ofRancher ?? ofBitnami;
  return wrapper === undefined ? undefined : { wrappers: [wrapper] };
}

/** kubelet names a container's log after its pod. */
export function originOfFile(path: string): Origin | undefined {
  const [, namespace, pod] = /\/pods\/([a-z\d][a-z\d-]{0,62})_([a-z\d][a-z\d.-]{0,252})_[\da-f-]+\//.exec(path) ?? [];
  return pod === undefined ? undefined : { wrappers: ["cri"], namespace, pod };
}

export function headingIn({ message, format, envelope }: ParsedLine): Heading | undefined {
  if (envelope.origin !== "" || (format !== "foreign" && format !== "plain")) return undefined;
  const [, title] = /^==> ([\w ./[\]-]{1,200}) <==$/.exec(message) ?? [];
  // minikube has a heading for each container of its one member.
  if (title !== undefined) return { place: title.replace(/^etcd \[\w+\]$/, ""), origin: {} };
  const typed = prompt.exec(message);
  if (typed === null) return undefined;
  const [command = ""] = message.slice(typed[0].length, 1000).split("|");
  const origin = originOfCommand(command);
  // The header of `systemctl status` has no prefix, and the journal's lines below it name the host.
  const host = /^(?:sudo )?systemctl /.test(command) ? /@([\w.-]+)/.exec(typed[0])?.[1] : undefined;
  return { place: origin.pod ?? origin.container ?? host ?? "", origin };
}

function originOfCommand(command: string): Origin {
  const words = command.split(/[\s=]+/).map((word) => word.replace(/^pods?\//, ""));
  const isName = (word = ""): boolean => /^[a-z\d][\w@.-]{0,252}$/i.test(word);
  const after = (...flags: readonly string[]): string | undefined =>
    words.find((word, index) => flags.includes(words[index - 1] ?? "") && isName(word));
  const namespace = after("-n", "--namespace");
  const isValue = (index: number): boolean => /^(?:-[ncl]|--namespace|--container)$/.test(words[index - 1] ?? "");
  const name = words.find((word, index) => /etcd|k3s|rke2|k0scontroller/.test(word) && isName(word) && !isValue(index));
  if (name === undefined) return {};
  if (words.includes("talosctl")) return { wrappers: ["talos"] };
  if (/\b(?:journalctl|systemctl) /.test(command)) return ofUnit(name.replace(/(?:\.service)?$/, ".service"));
  if (!/ (?:logs|describe) /.test(command)) return {};
  if (/\bdocker[ -]compose /.test(command)) return { wrappers: ["compose"] };
  if (/\b(?:docker|podman) /.test(command)) return { wrappers: ["docker"], container: name };
  return /\b(?:kubectl|oc|k) /.test(command) && name.includes("etcd") && !words.includes("-l")
    ? { wrappers: ["kubectl"], pod: name, namespace }
    : {};
}
