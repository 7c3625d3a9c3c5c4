/** Adds the owners' start scripts to the spec of members that were found, and records their notes on this machine. */
import type { Spec } from "../../../cluster-file/spec.ts";
import type { StartScript } from "../../../cluster-file/start-script.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { equal } from "../../../engine/observe/facts.ts";
import { foreseeScript } from "../../../engine/observe/foresee-script.ts";
import { reachableHost, type Observation } from "../../../engine/observe/observation.ts";
import { knownNotes, notesFor, notesToRecord } from "../../../engine/observe/script-notes.ts";
import type { World } from "../../../world/world.ts";

export async function withStartScripts(spec: Spec, { ledger }: World, observation: Observation): Promise<Spec> {
  if (!wasFound(spec)) return spec;
  const recorded = await ledger.scriptNotes();
  const known = knownNotes(spec.members, observation, recorded);
  const lasting = notesToRecord(known, recorded, observation.etcd);
  if (!equal(lasting, recorded)) await ledger.recordScriptNotes(lasting);
  const placed = spec.workload?.members ?? spec.machines?.members ?? [];
  const clientUrls = spec.members.map(({ client }) => client.url);
  const entries = spec.members.flatMap((member): [string, StartScript][] => {
    const { name } = member;
    const start = placed.find((one) => one.name === name)?.ownersStart?.();
    const host = reachableHost(observation, name);
    const serves = observation.etcd[name]?.state === "serving";
    const notes = serves && known[name] === undefined ? [] : notesFor(member, known);
    if (start === undefined && notes.length === 0) return [];
    return [[name, foreseeScript({ member, start, notes, names: host?.besideData?.names ?? {}, serves, clientUrls })]];
  });
  return entries.length === 0 ? spec : { ...spec, startScripts: Object.fromEntries(entries) };
}
