/** Heartbeats, elections and clocks. */
import { adviseIf, ofMembers, setting, type Check, type Draft } from "../advice.ts";
import type { AdvisedMember } from "../input.ts";

const tuning = "etcd.io/docs, tuning";
const defaults = { heartbeat: 100, election: 1000 };
/** Milliseconds of clock skew beyond which leases and logs are hard to interpret. */
const clockTolerance = 1_000;

function timesOf({ settings }: AdvisedMember): { heartbeat: number; election: number } | undefined {
  if (settings === undefined) return undefined;
  return {
    heartbeat: Number(settings["heartbeat-interval"] ?? defaults.heartbeat),
    election: Number(settings["election-timeout"] ?? defaults.election),
  };
}

export const timing: Check = (cluster) => {
  const timings = cluster.members.flatMap((member) => {
    const times = timesOf(member);
    return times === undefined ? [] : [{ name: member.name, ...times }];
  });
  const uneven = new Set(timings.map(({ heartbeat, election }) => `${heartbeat}/${election}`)).size > 1;
  const differ: Draft | undefined = uneven
    ? {
        id: "timing-differs",
        severity: "critical",
        what: `heartbeat and election timeout differ: ${timings.map(({ name, heartbeat, election }) => `${name} ${heartbeat} ms and ${election} ms`).join(", ")}`,
        why: "the member with the shortest timeout starts needless elections",
        do: setting("give every member the same"),
        source: tuning,
      }
    : undefined;
  return [
    differ,
    ...ofMembers(cluster, (member) => {
      const times = timesOf(member);
      if (times === undefined || (times.election >= 5 * times.heartbeat && times.election <= 50_000)) return undefined;
      return {
        id: "timing-refused",
        severity: "critical",
        what: `election timeout ${times.election} ms, heartbeat ${times.heartbeat} ms`,
        why: "etcd does not start with an election timeout below five heartbeats or above 50 seconds",
        do: setting("make the election timeout ten times the heartbeat"),
        source: tuning,
      };
    }),
    ...adviseIf(cluster, ({ clockSkew = 0 }) => Math.abs(clockSkew) > clockTolerance, {
      id: "clock-off",
      severity: "warn",
      what: ({ clockSkew = 0 }) =>
        `its clock is ${Math.round(Math.abs(clockSkew) / 1000)} s ${clockSkew > 0 ? "ahead" : "behind"}`,
      why: "certificates may be rejected as expired or not yet valid, and logs cannot be compared",
      do: "set the clocks, for example with chrony",
      source: "etcd.io/docs, op-guide/hardware",
    }),
  ];
};
