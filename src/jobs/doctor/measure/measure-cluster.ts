/** Measures the hosts of a cluster file, whether a cluster runs on them or not, or else a folder of this machine. */
import type { Host, Reachable } from "../../../adapters/host/host.ts";
import { parseSize } from "../../../cluster-file/quantities.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { peersOf } from "../../../engine/observe/peer-routes.ts";
import { questionFor } from "../../../engine/observe/question.ts";
import { adviceFor, platformKeeps } from "../../../platforms/of-cluster.ts";
import type { World } from "../../../world/world.ts";
import { hostWithDeadline, withHostDeadline } from "../../connect/machines/deadline.ts";
import { settingsOf, type Settings } from "../../../engine/observe/settings/values.ts";
import { whyOf } from "../../connect/machines/why.ts";
import { measureDisk, measureRoundTrips, writeBytes } from "./measure-host.ts";
import type { DiskMeasurement, MeasureFailure, Measurement, RoundTripMeasurement, Proposal } from "./measurement.ts";
import { proposeQuota, proposeTimeouts, type Room } from "./propose.ts";
import { withSetting } from "./with-setting.ts";
import { startOf } from "../../../engine/observe/member-start.ts";

type Result = DiskMeasurement | RoundTripMeasurement | MeasureFailure;

/** For each measurement of a host. */
const deadlineMs = 30_000;

const measurementOf = (results: readonly Result[]): Measurement => ({
  writeBytes,
  disks: results.filter((result) => "folder" in result),
  roundTrips: results.filter((result) => "from" in result),
  failures: results.filter((result) => "why" in result),
});

export async function measureFolder(host: Host, folder: string): Promise<Measurement> {
  return measurementOf([await measureDisk(hostWithDeadline(host, deadlineMs), folder)]);
}

/** Never rejects because of a host. @param text of the cluster file */
export async function measureCluster(spec: Spec, world: World, text: string): Promise<Measurement> {
  const results: Result[] = [];
  const reached: { member: MemberSpec; observed: Reachable }[] = [];
  const bounded = withHostDeadline(spec, world);
  const looks = spec.members.map(async (member) => ({
    member,
    observed: await bounded.host(member.name).observe(questionFor(spec, member, [])),
  }));
  for (const { member, observed } of await Promise.all(looks)) {
    if (observed.reach === "reachable") reached.push({ member, observed });
    else results.push({ of: member.name, why: whyOf(observed.error, member.name) });
  }
  const hostOf = ({ name }: MemberSpec): Host => hostWithDeadline(world.host(name), deadlineMs);
  const trips = await Promise.all(
    reached.map(({ member }) => measureRoundTrips(hostOf(member), peersOf(spec, member))),
  );
  // One after the other, since hosts may share their storage.
  for (const { member } of reached)
    results.push(await measureDisk(hostOf(member), member.paths.wal ?? member.paths.data));
  const measured = measurementOf([...results, ...trips.flat()]);
  if (measured.disks.length < spec.members.length) return measured;

  const settings = platformKeeps(spec, "settings") ? manifestSettings(reached) : spec.etcd.settings;
  const rooms = reached.map(({ member, observed }) => roomOf(spec, member, observed));
  const known = rooms.filter((room) => room !== undefined);
  const proposals = [
    ...proposeTimeouts(settings, measured),
    ...proposeQuota(settings, known.length < rooms.length ? [] : known),
  ];
  if (platformKeeps(spec, "settings"))
    return {
      ...measured,
      proposals: proposals.map(asFlagValue),
      next: adviceFor(spec, { kind: "by-platform", topic: "settings" }).next,
    };
  const after = proposals.reduce<string | undefined>(
    (before, { setting, value }) => before && withSetting(before, setting, value),
    text,
  );
  const isChanged = after !== undefined && after !== text;
  return { ...measured, proposals, change: isChanged ? { before: text, after } : undefined };
}

/** Those of the first node that has a manifest; `quorate advise` reports where the members differ. */
function manifestSettings(reached: readonly { member: MemberSpec; observed: Reachable }[]): Settings {
  const all = reached.map(({ member, observed }) => startOf(member, observed)?.flags ?? {});
  return settingsOf(all.find((flags) => Object.keys(flags).length > 0) ?? {});
}

/** etcd's own flags take milliseconds and bytes, without a unit. */
const asFlagValue = (proposal: Proposal): Proposal => ({
  ...proposal,
  value: String(parseSize(proposal.value) ?? Number.parseInt(proposal.value, 10)),
});

/** Members on this machine share its disk and its memory. */
function roomOf(
  spec: Spec,
  { name, paths, host }: MemberSpec,
  { disks, memoryTotal, data }: Reachable,
): Room | undefined {
  const disk = disks[paths.data];
  if (disk === undefined) return undefined;
  const sharers = host.kind === "local" ? spec.members.length : 1;
  return {
    name,
    freeBytes: Math.floor(disk.freeBytes / sharers),
    memoryBytes: Math.min(Math.floor(memoryTotal / sharers), spec.service.memoryMax ?? memoryTotal),
    hasData: data.kind !== "absent" && data.kind !== "empty",
  };
}
