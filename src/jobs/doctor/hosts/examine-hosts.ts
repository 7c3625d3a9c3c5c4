/** Examines the hosts of a cluster file. */
import type { Reachable } from "../../../adapters/host/host.ts";
import { restarters, supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { placeOf } from "../../../cluster-file/target.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import { startOf, type MemberStart } from "../../../engine/observe/member-start.ts";
import { isNewMember } from "../../../engine/observe/new-member.ts";
import { withSource } from "../../../engine/observe/observe-source.ts";
import { hidden, overridesOf, type Override } from "../../../engine/observe/overrides.ts";
import { presentData } from "../../../engine/observe/present-data.ts";
import { questionFor } from "../../../engine/observe/question.ts";
import { flagsWhere } from "../../../engine/observe/settings/of-command.ts";
import type { World } from "../../../world/world.ts";
import { otherPeers } from "../../connect/discovery/peers.ts";
import { withHostDeadline } from "../../connect/machines/deadline.ts";
import { whyOf } from "../../connect/machines/why.ts";
import { examineHost, unreachedHost, type HostOptions } from "./examine-host.ts";
import type { ExaminedHost, HostSubject } from "./host-subject.ts";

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
    newUnit: isNewMember(spec, member, observed) ? member.paths.unit : undefined,
    place,
    version: start?.version,
    peers: otherPeers(spec, member),
  };
}

/** The flags that the next start of one of quorate's own units gets, with what its drop-ins change. */
function startWithDropIns(member: MemberSpec, host: Reachable): MemberStart | undefined {
  const start = startOf(member, host);
  const text = host.texts[member.paths.unit];
  if (start?.version === undefined || text === undefined) return start;
  const { next } = overridesOf(member, host, { text, version: start.version });
  if (next.some(hidesAllFlags)) return { ...start, flags: {}, hasAllFlags: false };
  const ofFlags = next.filter(({ name }) => name.startsWith("--"));
  const kept = flagsWhere(start.flags, (flag) => ofFlags.every(({ name }) => name !== `--${flag}`));
  const isAnyUnknown =
    ofFlags.some(({ found }) => found === hidden) || next.some(({ name }) => name === "EnvironmentFile=");
  return { ...start, flags: { ...kept, ...flagsSetBy(ofFlags) }, hasAllFlags: start.hasAllFlags && !isAnyUnknown };
}

/** A configuration file replaces all flags, and another program may pass on any. */
const hidesAllFlags = ({ name, kind }: Override): boolean =>
  name === "--config-file" || (name === "program" && kind === "vital");

const flagsSetBy = (overrides: readonly Override[]): Flags =>
  Object.fromEntries(
    overrides.flatMap(({ name, found, isByCommand }) =>
      found === undefined || found === hidden
        ? []
        : [[name.slice(2), { value: found, source: isByCommand ? "command line" : "environment" }]],
    ),
  );
