/** The faults of drills, and the section `drill` of the cluster file. */

/** Those that take turns unless others are named. */
export const faults = ["kill-leader", "kill-follower", "transfer-leadership"] as const;

/** These end by themselves, so they can run on a schedule. */
export const passingFaults = [...faults, "freeze-leader", "isolate-leader", "isolate-follower"] as const;

export const everyFault = [...passingFaults, "lose-data", "lose-host"] as const;

/** What a drill does to one member. */
export type Fault = (typeof everyFault)[number];

/** A repair by healing ends it. */
export const isLoss = (fault: Fault | undefined): boolean => fault === "lose-data" || fault === "lose-host";

export const isCut = (fault: Fault | undefined): boolean => fault === "isolate-leader" || fault === "isolate-follower";

export const roleFor = (fault: Fault = "kill-leader"): "leader" | "follower" =>
  fault === "kill-follower" || fault === "isolate-follower" || isLoss(fault) ? "follower" : "leader";

export interface Drill {
  readonly fault: Fault;
  /** Of a cut: the member cannot dial its peers, and they still reach it. */
  readonly oneWay?: true | undefined;
}

/** As it follows `quorate drill`. */
export const drillName = ({ fault, oneWay }: Drill): string => (oneWay === true ? `${fault} --one-way` : fault);

/** What `drill --all` runs, the mildest first. */
export const allDrills: readonly Drill[] = [
  { fault: "transfer-leadership" },
  { fault: "kill-follower" },
  { fault: "kill-leader" },
  { fault: "freeze-leader" },
  { fault: "isolate-follower" },
  { fault: "isolate-leader" },
  { fault: "isolate-follower", oneWay: true },
  { fault: "isolate-leader", oneWay: true },
  { fault: "lose-data" },
];

/** @param settings etcd's flags */
export const electionMsIn = (settings: Readonly<Record<string, string | undefined>>): number =>
  Number(settings["election-timeout"]) || 1_000;

export interface DrillSpec {
  /** Time between two drills that `quorate serve` starts. */
  readonly everyMs: number;
  /** The faults that take turns; at least one. */
  readonly faults: readonly Fault[];
}
