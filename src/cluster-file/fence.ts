/**
 * The fence keeps clients out without a firewall: a member listens for them only on a loopback address that none of
 * them knows. It is part of the member's unit, so it outlasts a reboot and a killed quorate. Only a world that is
 * opened with `behindFence` reaches a member there.
 */
import type { MemberSpec, Spec } from "./spec.ts";

/** Linux routes all of 127.0.0.0/8 to the machine itself. Not 127.0.0.1, which clients on a member's host use. */
export const fenceAddress = "127.113.0.1";

/** @param listenUrls the value of a member's `--listen-client-urls` */
export const isFenced = (listenUrls: string | undefined): boolean =>
  listenUrls?.includes(`//${fenceAddress}:`) === true;

/** The spec with every member fenced. Advertised URLs stay, so the member list is the same with and without it. */
export const fenced = (spec: Spec): Spec => ({ ...spec, members: spec.members.map(fencedMember) });

function fencedMember(member: MemberSpec): MemberSpec {
  const { url, port } = member.client;
  const listen = [`${new URL(url).protocol}//${fenceAddress}:${port}`];
  // Load balancers and probes read a member's health at its metrics URLs.
  return { ...member, client: { ...member.client, listen }, metrics: undefined };
}
