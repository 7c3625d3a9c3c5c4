/** A loopback URL belongs to its host. Members are told apart by their client URLs, so each gets its host's name. Pure. */
import { isLoopback } from "../../../cluster-file/address.js";
import type { MachineMember } from "../../../cluster-file/machines.js";
import { dialable, urlsIn, urlText } from "../../../engine/observe/settings/urls.js";

/** @param all the members that were found, with this one */
export function withOwnClientUrl(member: MachineMember, all: readonly MachineMember[]): MachineMember {
  const { machine } = member.place;
  const [url] = urlsIn(member.clientUrl);
  const isShared = all.some((other) => other !== member && other.clientUrl === member.clientUrl);
  if (url === undefined || !isShared || !isLoopback(url.host) || machine.kind === "local") return member;
  const { host } = dialable(urlsIn(member.peerUrl))[0] ?? machine;
  return { ...member, clientUrl: urlText({ ...url, host }), loopback: url.host };
}
