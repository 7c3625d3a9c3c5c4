/** The facts of a member in every state. */
import { unknownHost } from "../../src/engine/observe/host-facts.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { desiredOf } from "../../src/engine/plan/desired.ts";
import type { MemberFacts } from "../../src/engine/observe/facts.ts";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";

/** From each version to the next is one hop. */
export const line = ["3.4.37", "3.5.30", "3.6.14", "3.7.1"] as const;

export interface Sketch {
  /** Whether the process runs; "hung": it runs, but does not answer. */
  readonly runs: "yes" | "hung" | "no";
  readonly caughtUp?: boolean;
  readonly failed?: boolean;
  readonly away?: boolean;
  readonly learner?: boolean;
  readonly data?: "absent" | "foreign";
  readonly markless?: boolean;
  readonly listed?: "unstarted" | "absent";
  /** Difference in hops from the version of the other members. */
  readonly hop?: -1 | 1;
  readonly unit?: "drifted";
  readonly config?: "old";
  readonly trust?: "wrong";
  readonly bare?: boolean;
}

/** Members of a running cluster. */
export const memberStates = {
  level: { runs: "yes" },
  lagging: { runs: "yes", caughtUp: false },
  hung: { runs: "hung" },
  stopped: { runs: "no" },
  failed: { runs: "no", failed: true },
  "disk lost": { runs: "no", data: "absent" },
  "disk and mark lost": { runs: "no", data: "absent", markless: true },
  "foreign data": { runs: "no", data: "foreign" },
  learner: { runs: "yes", learner: true },
  "slow learner": { runs: "yes", learner: true, caughtUp: false },
  announced: { runs: "no", learner: true, data: "absent", markless: true, listed: "unstarted" },
  "cut off, serving": { runs: "yes", away: true },
  "cut off, dead": { runs: "no", away: true },
  "a hop behind": { runs: "yes", hop: -1 },
  "a hop ahead": { runs: "yes", hop: 1 },
  "other file": { runs: "yes", unit: "drifted" },
  "other configuration": { runs: "yes", config: "old" },
  "other trust": { runs: "yes", trust: "wrong" },
  removed: { runs: "no", data: "foreign", listed: "absent" },
} satisfies Record<string, Sketch>;

/** Hosts of members that are not in the member list. */
export const hostStates = {
  bare: { runs: "no", data: "absent", markless: true, listed: "absent", bare: true },
  prepared: { runs: "no", data: "absent", markless: true, listed: "absent" },
  away: { runs: "no", data: "absent", markless: true, listed: "absent", away: true },
} satisfies Record<string, Sketch>;

export type State = keyof typeof memberStates | keyof typeof hostStates;

export const sketches: Readonly<Record<State, Sketch>> = { ...memberStates, ...hostStates };

interface Cast {
  readonly membership: MemberFacts["membership"];
  /** The cluster file before it was changed. */
  readonly before: Spec;
  readonly member: MemberSpec;
  /** Index in `line` of the version that most members run. */
  readonly base: number;
}

export function factsOfState(sketch: Sketch, { membership, before, member, base }: Cast): MemberFacts {
  const version = line[base + (sketch.hop ?? 0)] ?? line[base] ?? "";
  const desired = desiredOf(before, member, version, "amd64");
  const serves = sketch.runs === "yes";
  const listed: MemberFacts["listed"] = sketch.listed ?? "started";
  const list = { listed, listedPeerUrl: listed === "absent" ? "" : member.peer.url, learner: sketch.learner ?? false };
  const api = {
    peer: serves ? "yes" : "unknown",
    serving: serves ? "yes" : "no",
    version: serves ? version : "",
    storage: "",
    caughtUp: serves && sketch.caughtUp !== false ? "yes" : "no",
    connected: serves ? "yes" : "no",
    leader: false,
  } as const;
  if (sketch.away === true || membership === "unexpected")
    return { membership, reachable: "no", ...unknownHost, ...api, ...list };
  const bare = sketch.bare === true;
  const folders = desired.directories.map(({ path, mode, owner, group }) => [path, `${mode} ${owner}:${group}`]);
  return {
    membership,
    reachable: "yes",
    arch: "amd64",
    user: bare ? "no" : "yes",
    directories: bare ? {} : (Object.fromEntries(folders) as Record<string, string>),
    releases: bare ? {} : { [version]: "sealed" },
    trust: bare ? "none" : (sketch.trust ?? "ok"),
    unit: bare ? "absent" : sketch.unit === "drifted" ? "0123456789abcdef" : digestOf(desired.unit.text),
    enabled: bare ? "no" : "yes",
    process: sketch.runs === "no" ? (sketch.failed === true ? "failed" : "stopped") : "up",
    config: sketch.runs === "no" ? "" : sketch.config === "old" ? "fedcba9876543210" : desired.config,
    data: sketch.data ?? "ours",
    marker: sketch.markless === true ? "no" : "yes",
    ...api,
    ...list,
  };
}
