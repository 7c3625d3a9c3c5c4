/** A program against the library of the first release. It prints what it reads under names that are deprecated now. */
import { loadSpec, mayPass, openWorld, plan, survey } from "quorate";

const spec = await loadSpec("cluster.yaml");
const world = await openWorld(spec);
await world.cluster.ready();
const [{ name, client }] = spec.members;
await world.cluster.member(client.url).reach(30_000);
const looked = await survey(spec, world);
const stopping = plan(spec, looked, { goal: "stopped" });
const { place, reach, mark, roomy, listedAt } = stopping.before.members[name];
const { kind, graceSeconds } = stopping.stages.at(-1).steps.at(-1);
const host = looked.seen.hosts[name];
const answer = {
  roster: (await world.ledger.roster()).map((member) => member.name),
  peers: (await world.cluster.activePeers(client.url, 30_000)).toSorted(),
  cached: await world.release.cached(host.arch),
  wanted: (await world.authority.anchors()).wanted,
  bootId: host.bootId,
  mark: host.mark,
  facts: { place, reach, mark, roomy, listedAt },
  stop: { kind, graceSeconds },
  mayPass: mayPass(stopping),
};
console.log(JSON.stringify(answer));
await world.close();
