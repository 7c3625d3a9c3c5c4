/** Limits with which etcd starts and reports itself healthy, and then refuses every write. */
import { byHand, joined, quorate } from "../../../base/errors/advice.ts";
import { settingValue } from "../../../cluster-file/flags/kinds.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { flagsOfEtcd } from "../../observe/drift.ts";
import { reachableHost, servingIn } from "../../observe/observation.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { startOf } from "../../observe/member-start.ts";

/** Bytes: the file of a database without keys, etcd's default quota, and the room that the next writes need. */
const emptyDatabase = 20_480;
const defaultQuota = 2 * 2 ** 30;
const room = 32_768;

/** The least value with which ordinary requests pass, and what fails below it. */
const floors = [
  { name: "max-request-bytes", least: 1_024, fails: "all but the smallest requests", usual: "1.5MiB" },
  { name: "max-txn-ops", least: 1, fails: "every transaction", usual: "128" },
] as const;

/** A limit that members have already is never refused: that would keep them from being started or repaired. */
export const writeLimitHazards: HazardCheck = (context) => [...quotaProblems(context), ...floorProblems(context)];

function quotaProblems(context: HazardContext): Problem[] {
  const name = "quota-backend-bytes";
  const quota = Number(context.spec.etcd.settings[name] ?? defaultQuota);
  const size = largestDatabase(context);
  if (quota >= size + room) return [];
  const present = presentValues(context, name).map((value) =>
    value === undefined || value === 0 ? defaultQuota : value,
  );
  if (present.length > 0 && present.every((value) => value === quota)) return [];
  // A higher quota does no harm, even if it is not enough.
  const isRaised = present.length > 0 && present.every((value) => value <= quota);
  const message = `a quota of ${quota} bytes leaves no room beside the database's ${size} bytes: etcd would refuse every write`;
  const enough = Math.max(2, Math.ceil((size * 1.25) / 2 ** 30));
  const raise = byHand`write \`${name}: ${enough}GiB\` or more (a number without a unit is bytes)`;
  const shrink = byHand`for less, first shrink the database with ${quorate("compact")} and ${quorate("defrag")}`;
  const remedies = size > 2 ** 20 ? [raise, joined("; ", shrink)] : [raise];
  const advice = adviceFor(context.spec, ...remedies);
  return [{ ...refuse("E_SPEC_QUOTA", undefined, message, advice), severity: isRaised ? "warn" : "refuse" }];
}

/** Bytes, as the members report them; the size of the files only when none serves, since a file grows in advance. */
function largestDatabase({ spec, observation }: HazardContext): number {
  const served = servingIn(observation.etcd)
    .map(({ status }) => Number(status.dbSize))
    .filter((bytes) => bytes > 0);
  const stored = spec.members.map(({ name }) => reachableHost(observation, name)?.databaseBytes ?? 0);
  return Math.max(emptyDatabase, ...(served.length > 0 ? served : stored));
}

function floorProblems(context: HazardContext): Problem[] {
  return floors.flatMap(({ name, least, fails, usual }): Problem[] => {
    const written = context.spec.etcd.settings[name];
    if (written === undefined || Number(written) >= least) return [];
    const present = presentValues(context, name);
    if (present.length > 0 && present.every((value) => value === Number(written))) return [];
    const message = `with \`${name}: ${written}\`, etcd would refuse ${fails}`;
    return [
      refuse("E_SPEC_SETTING", undefined, message, `write at least ${least}, or leave it out for etcd's ${usual}`),
    ];
  });
}

/** The value that each installed member is started with; undefined for etcd's default. */
function presentValues({ spec, observation }: HazardContext, name: string): (number | undefined)[] {
  return spec.members.flatMap((member: MemberSpec) => {
    const host = reachableHost(observation, member.name);
    const flags = flagsOfEtcd(host?.foreignStart?.running) ?? startOf(member, host)?.flags;
    if (flags === undefined) return [];
    const written = flags[name]?.value;
    return [written === undefined ? undefined : Number(settingValue(name, written))];
  });
}
