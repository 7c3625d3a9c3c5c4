/** Whether a member of this machine can be repaired where it stands. Pure. */
import { placementOf, type Obstacle } from "../machines/on-machine.ts";
import type { FoundHere } from "./find-here.ts";

/** @returns undefined when it can */
export function obstacleToRepair(found: FoundHere): Obstacle | "root" | undefined {
  const { runner, observed } = found;
  if (runner !== "unit" && runner !== "kubeadm") return "supervisor";
  if (!observed.root) return "root";
  const placement = placementOf(found, { kind: "local" });
  return placement.kind === "obstacle" ? placement.obstacle : undefined;
}
