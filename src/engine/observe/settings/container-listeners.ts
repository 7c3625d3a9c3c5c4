/** The URLs that tell a member in a container or a pod from the others, and the ports behind them. Pure. */
import { isLoopback } from "../../../cluster-file/address.ts";
import { addressIn, isAnyAddress } from "../../../cluster-file/any-address.ts";
import { initialPeerUrl, isQualifiedFormOf } from "../../../cluster-file/flags/listed-peer-url.ts";
import type { ContainerListener } from "../../../cluster-file/workload.ts";
import { listenerFlags, usualUrls } from "./urls.ts";
import type { Settings } from "./values.ts";

export interface MemberInContainer {
  readonly settings: Settings;
  /** Those of the other members of its cluster. */
  readonly others: readonly Settings[];
  /** It is known to advertise etcd's default peer URL unless `settings` have one. */
  readonly hasDefaultPeerUrl: boolean;
  /** A port-forward leads to its loopback address, as in a pod. */
  readonly isForwarded: boolean;
  /** Stands in where it advertises nothing of its own, such as only a Service, or 0.0.0.0. */
  readonly hostname: string;
}

export function listenersOf(member: MemberInContainer): Record<"client" | "peer", ContainerListener> {
  const peer = listenerOf(member, "peer", member.hostname);
  return { client: listenerOf(member, "client", new URL(peer.urls[0]).hostname), peer };
}

const urlsIn = (text = ""): string[] =>
  text
    .split(",")
    .map((url) => url.trim().replace(/\/$/, ""))
    .filter((url) => /^https?:/.test(url) && URL.canParse(url));

function listenerOf(member: MemberInContainer, kind: "client" | "peer", host: string): ContainerListener {
  const { settings, others } = member;
  const flags = listenerFlags[kind];
  const usual = usualUrls[flags.bound];
  const shared = others.flatMap((other) => urlsIn(other[flags.advertised]));
  const own = urlsIn(settings[flags.advertised]).filter((url) => !shared.includes(url));
  const named = kind === "peer" ? listedUrlOf(member, own[0]) : own.find((url) => !isAnyAddress(addressIn(url).host));
  const listening = urlsIn(settings[flags.bound]);
  // A listener on the container's loopback is the last that can be reached from outside, unless ports are forwarded.
  const outward = listening.filter((url) => isAnyAddress(addressIn(url).host));
  const forwarded = member.isForwarded ? listening.filter((url) => isLoopback(addressIn(url).host)) : [];
  const candidates = [...outward, ...forwarded, ...listening];
  const fitting = candidates.find((url) => named !== undefined && new URL(url).protocol === new URL(named).protocol);
  const listener = fitting ?? candidates[0] ?? named ?? usual;
  const { host: bound, port } = addressIn(listener);
  const isBound = listening.includes(listener) && !isAnyAddress(bound);
  const isAlone = kind === "peer" && others.length === 0 && member.hasDefaultPeerUrl;
  const first = named ?? (isAlone ? usual : `${new URL(listener).protocol}//${host}:${port}`);
  return { urls: [first, ...own.filter((url) => url !== first)], port, ...(isBound && { host: bound }) };
}

/** A single member needs no entry, and its `initial-cluster` may be etcd's default. */
function listedUrlOf({ settings, others }: MemberInContainer, written: string | undefined): string | undefined {
  const entry = initialPeerUrl(settings["name"], settings["initial-cluster"]);
  if (entry === undefined || others.length === 0) return written;
  return written === undefined || isQualifiedFormOf(entry, written) ? entry : written;
}
