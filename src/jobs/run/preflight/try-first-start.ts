/** A member that joins in a unit beside its owner's: an empty etcd starts there with the same program and settings. */
import type { HostAction } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { machinePlaceOf } from "../../../cluster-file/target.ts";
import { throwAwayUnit } from "../../../cluster-file/throw-away-unit.ts";
import { hasUnadvertisedPeers } from "../../../engine/observe/advertised-peers.ts";
import { reachableHost } from "../../../engine/observe/observation.ts";
import { restoreFolders } from "../../../engine/observe/restore-folders.ts";
import { joiningSettings, ownersProgramOf } from "../../../engine/steps/first-start.ts";
import type { World } from "../../../world/world.ts";
import type { Survey } from "../survey/survey.ts";
import type { Trial } from "./trial.ts";

/** @returns none for a member that joins in its owner's unit */
export function firstStartTrial(member: MemberSpec, { spec, observation }: Survey, world: World): Trial[] {
  const { name } = member;
  const program = ownersProgramOf(spec, member);
  if (program === undefined || !hasUnadvertisedPeers(spec, (one) => observation.hosts[one], name)) return [];
  const { user, group } = spec.service;
  const [{ aside: data } = { aside: "" }] = restoreFolders(member, reachableHost(observation, name), "trial");
  const settings = aloneOnLoopback(member, machinePlaceOf(spec, member)?.definition?.settings ?? {}, data);
  const text = program.unitText({ unit: undefined, user, group, settings });
  async function run(): Promise<undefined> {
    const cleanUp: HostAction = { do: "remove", path: data };
    let log: string | undefined;
    const answer = (said: string | undefined): void => void (log = said);
    try {
      await world
        .host(name)
        .act([
          cleanUp,
          { do: "make-directory", path: data, mode: "0700", owner: user, group },
          { do: "try-unit", unit: throwAwayUnit("trial", member.peer.port), text, path: member.paths.state, answer },
        ]);
    } finally {
      await world.host(name).act([cleanUp]);
    }
    if (log === undefined) return undefined;
    const message = "to join, etcd has to run once outside of its unit, and does not start so";
    throw new QuorateError("E_JOIN_TRIAL", message, { found: log });
  }
  return [{ what: "the owner's etcd in a temporary unit", member: name, run }];
}

/** It shares no port and no directory with the member. */
function aloneOnLoopback(
  member: MemberSpec,
  written: Readonly<Record<string, string>>,
  data: string,
): Record<string, string> {
  const [client, peer] = [member.client, member.peer].map(({ url }) => `${new URL(url).protocol}//127.0.0.1:0`);
  const kept = Object.entries(joiningSettings(member, written, [])).filter(
    ([flag]) => !/^listen-|^wal-dir$/.test(flag),
  );
  return {
    ...Object.fromEntries(kept),
    "data-dir": data,
    "listen-client-urls": client ?? "",
    "advertise-client-urls": client ?? "",
    "listen-peer-urls": peer ?? "",
    "initial-advertise-peer-urls": peer ?? "",
    "initial-cluster": `${member.name}=${peer}`,
    "initial-cluster-state": "new",
  };
}
