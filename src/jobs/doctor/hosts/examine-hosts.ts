/** Examines the hosts of a cluster file. */
import type { Reachable } from "../../../adapters/host/host.js";
import { restarters, supervisorOf } from "../../../adapters/host/places/supervisors.js";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.js";
import { placeOf } from "../../../cluster-file/target.js";
import { withSource } from "../../../engine/observe/observe-source.js";
import { presentData } from "../../../engine/observe/present-data.js";
import { questionFor } from "../../../engine/observe/question.js";
import type { World } from "../../../world/world.js";
import { withHostDeadline } from "../../connect/machines/deadline.js";
import { examineHost, unreachedHost, type ExaminedHost, type HostOptions, type HostSubject } from "./examine-host.js";
import { otherPeers } from "../../connect/discovery/peers.js";
import { whyOf } from "../../connect/machines/why.js";
import { startWithDropIns } from "./with-drop-ins.js";

/**
 * All hosts in parallel, with three round trips each, and more for the files of a member that is down. Changes nothing.
 * @returns one entry per member; never rejects because of a host, and waits for none beyond its deadline
 */
export function examineHosts(spec: Spec, world: World, options: HostOptions = {}): Promise<ExaminedHost[]> {
  const bounded = withHostDeadline(spec, world);
  options.samplingEnd?.awaitHosts(spec.members.length);
  return Promise.all(
    spec.members.map(async (member) => {
      const host = bounded.host(member.name);
      const observed = await withSource(spec, bounded, member.name, await host.observe(questionFor(spec, member, [])));
      if (observed.reach === "unreachable") return unreachedHost(member.name, whyOf(observed.error, member.name));
      return examineHost(host, subjectOf(spec, member, observed), world.clock, options);
    }),
  );
}

export function subjectOf(spec: Spec, member: MemberSpec, found: Reachable): HostSubject {
  const { place, host: observed } = presentData(spec, member, found);
  const { pid, state, restarts } = observed.service;
  const start = startWithDropIns(member, observed);
  const logSource = supervisorOf(spec).logSource(member);
  return {
    name: member.name,
    observed,
    pid,
    supervisor: {
      kind: restarters[placeOf(spec, member).kind],
      unit: logSource.kind === "unit" ? member.unit : undefined,
      state,
      restarts,
    },
    logSource,
    flags: Object.keys(start?.flags ?? {}).length === 0 ? undefined : start?.flags,
    lacksFlags: start?.hasAllFlags === false,
    definitions: [member.paths.unit, ...(observed.ownStart?.dropIns ?? []).map(({ path }) => path)],
    place,
    version: start?.version,
    peers: otherPeers(spec, member),
  };
}
