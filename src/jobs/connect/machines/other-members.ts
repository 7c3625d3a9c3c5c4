/** Which members a cluster has besides those that were found. They have no place, and are asked through their API. */
import { addressIn } from "../../../cluster-file/any-address.ts";
import type { MemberAddresses } from "../../../cluster-file/machines.ts";
import type { MemberEntry } from "../../../cluster-file/member-list.ts";
import { replacedName } from "../../../cluster-file/replaced-member.ts";
import { dialable, urlsIn, urlText } from "../../../engine/observe/settings/urls.ts";

/** A member that was found. */
export interface Placed extends MemberAddresses {
  /** It has taken the name of a listed member on another host, and has not joined yet. */
  readonly isSuccessor?: boolean | undefined;
}

/** More than any cluster has; the lists come from hosts. */
const mostMembers = 16;

/** Each once. A list without client URLs has them guessed: members usually have the same scheme and port. */
export function othersIn(entries: readonly MemberEntry[], placed: readonly [Placed, ...Placed[]]): MemberAddresses[] {
  const model = placed[0].clientUrl;
  const others: MemberAddresses[] = [];
  for (const { id = "", name, peerUrls, clientUrls = [] } of entries) {
    const isKnown = (one: Placed): boolean =>
      (one.name === name && one.isSuccessor !== true) || peerUrls.includes(one.peerUrl);
    const [peer] = dialable(urlsIn(peerUrls.join(",")));
    const safeName = /^\w[\w.-]*$/.test(name) ? name : id;
    if (peer === undefined || safeName === "" || placed.some(isKnown) || others.some(isKnown)) continue;
    const guessed = { scheme: new URL(model).protocol.slice(0, -1), host: peer.host, port: addressIn(model).port };
    const listed = dialable(urlsIn(clientUrls.join(",")));
    // A balancer's URL may be listed too.
    const client = listed.find(({ host }) => host === peer.host) ?? listed[0] ?? guessed;
    const isTaken = placed.some((one) => one.name === safeName);
    others.push({
      name: isTaken ? replacedName(safeName, peer.host) : safeName,
      clientUrl: urlText(client),
      peerUrl: urlText(peer),
    });
  }
  return others.slice(0, mostMembers);
}
