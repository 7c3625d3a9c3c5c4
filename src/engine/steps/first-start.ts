/**
 * Lets a member join that would not find the leader with an empty WAL. Its owner's program runs once beside the owner's
 * unit, with the bootstrap flags of a join, until it has caught up. Its data then names the other members.
 */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { OwnersProgram } from "../../adapters/host/places/supervisor.ts";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { machinePlaceOf } from "../../cluster-file/target.ts";
import { throwAwayUnit } from "../../cluster-file/throw-away-unit.ts";
import { advertisingFlag } from "../observe/advertised-peers.ts";
import { unknown } from "../observe/flags.ts";
import type { StepContext } from "./step.ts";

/** The leader may have to send a database of several gigabytes. */
const limitSeconds = 1_800;

/** These choose another way to bootstrap or to read the settings, or would hide the output from quorate. */
const leftOut = /^(discovery|initial-cluster|config-file$|force-new-cluster$|log-outputs?$|enable-log-rotation$)/;

/** @returns undefined where the member's program cannot be run by itself, as in a container */
export function ownersProgramOf(spec: Spec, member: MemberSpec): OwnersProgram | undefined {
  const place = machinePlaceOf(spec, member);
  return place && supervisorOf(spec).programOf?.(place);
}

/** @param listed has the member's new entry, without a name */
export function joiningSettings(
  member: MemberSpec,
  written: Readonly<Record<string, string>>,
  listed: readonly Pick<ListedMember, "id" | "name" | "peerUrls">[],
): Record<string, string> {
  const kept = Object.entries(written).filter(([name, value]) => !leftOut.test(name) && !value.includes(unknown));
  const entries = listed.flatMap(({ id, name, peerUrls }) => {
    const label = peerUrls.includes(member.peer.url) ? member.name : name || id;
    return peerUrls.map((url) => `${label}=${url}`);
  });
  return {
    ...Object.fromEntries(kept),
    name: member.name,
    "data-dir": member.paths.data,
    [advertisingFlag]: member.peer.url,
    "initial-cluster": entries.join(","),
    "initial-cluster-state": "existing",
  };
}

/** The member's directories must be empty. @throws QuorateError E_MEMBER_FAILED, E_HOST_* */
export async function startOnce(
  member: MemberSpec,
  program: OwnersProgram,
  listed: readonly ListedMember[],
  { spec, world }: StepContext,
): Promise<void> {
  const settings = joiningSettings(member, machinePlaceOf(spec, member)?.definition?.settings ?? {}, listed);
  const { user, group } = spec.service;
  let log: string | undefined;
  await world.host(member.name).act([
    {
      do: "try-unit",
      unit: throwAwayUnit("join", member.peer.port),
      text: program.unitText({ unit: member.unit, user, group, settings }),
      path: member.paths.state,
      limitSeconds,
      answer: (text) => (log = text),
    },
  ]);
  if (log === undefined) return;
  throw new QuorateError("E_MEMBER_FAILED", `etcd on ${member.name} did not catch up with the others`, {
    where: member.name,
    found: log,
    remedies: [byHand`correct what its log shows`, again],
  });
}
