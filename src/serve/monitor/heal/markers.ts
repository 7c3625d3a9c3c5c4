/** Keeps the disks in the member markers current, since healing tells by them a lost disk from an unmounted one. */
import { randomUUID } from "node:crypto";
import { markerPath, type Host, type HostObservation } from "../../../adapters/host/host.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { holderOf } from "../../../engine/apply/lock.ts";
import { mountsOf } from "../../../engine/observe/marked-disks.ts";
import { markerText, readMarker } from "../../../engine/observe/member-marker.ts";
import { dataFolders, questionAbout } from "../../../engine/observe/question.ts";
import { stateOwnerOf } from "../../../engine/plan/desired.ts";
import { putText } from "../../../engine/steps/put-text.ts";
import type { Watched } from "../watched.ts";

/** @returns undefined when the marker is right, or the member does not run on the data that is there */
export function currentMarker(member: MemberSpec, host: HostObservation | undefined): string | undefined {
  if (host?.reach !== "reachable" || host.data.kind !== "member") return undefined;
  const marker = readMarker(host.marker);
  if (marker?.clusterId !== host.data.clusterId) return undefined;
  if (host.service.state !== "running" || host.service.elsewhere !== undefined) return undefined;
  const { mount, walMount } = mountsOf(member, host);
  if (mount === undefined || (mount === marker.mount && walMount === marker.walMount)) return undefined;
  return markerText({ member: member.name, ...marker, mount, walMount });
}

export async function markersTurn(watched: Watched): Promise<void> {
  const outdated = watched.hosts.fresh?.outdatedMarkers ?? [];
  const isInCharge = watched.healer.policy.mode === "on" && watched.duty?.role === "active";
  if (outdated.length === 0 || !isInCharge || watched.busy !== undefined) return;
  const serving = watched.api.fresh?.members.filter(({ name, healthy }) => healthy && outdated.includes(name)) ?? [];
  await watched.observing(async (spec, world) => {
    for (const member of spec.members.filter((one) => serving.some(({ name }) => name === one.name))) {
      if (await rewrite(spec, member, world.host(member.name)))
        watched.log("info", `the member marker of ${member.name} now names the disk that its data is on`);
      watched.wake("hosts");
    }
  });
}

/** Under the host's lock, since runs write the marker too. @returns whether it was written */
async function rewrite(spec: Spec, member: MemberSpec, host: Host): Promise<boolean> {
  const holder = holderOf("quorate serve (member marker)", randomUUID(), Date.now(), spec);
  if ((await host.lock(holder)) !== undefined) return false;
  try {
    const question = { ...questionAbout(member, spec.service), stats: dataFolders(member) };
    const text = currentMarker(member, await host.observe(question));
    if (text === undefined) return false;
    await host.act([putText({ path: markerPath(member.paths.state), mode: "0644", text, ...stateOwnerOf(spec) })]);
    return true;
  } finally {
    await host.unlock();
  }
}
