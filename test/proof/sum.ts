/** Counts of the members at one moment. */
import { spareOf } from "./live.ts";
import { minorOf, type Members } from "./etcd-model.ts";

export interface Sum {
  readonly voters: number;
  readonly down: number;
  readonly spare: number;
  /** Members that have all acknowledged writes and their disks. */
  readonly copies: number;
  /** A majority of voters lacks acknowledged writes, and could elect one of them. */
  readonly canLoseWrites: boolean;
  /** Difference between the oldest and the newest running minor version. */
  readonly minorsApart: number;
}

const sums = new WeakMap<Members, Sum>();

/** Cached, because most steps do not change the members. */
export function sumOf(members: Members): Sum {
  const known = sums.get(members) ?? count(members);
  sums.set(members, known);
  return known;
}

function count(members: Members): Sum {
  let [voters, live, copies, without] = [0, 0, 0, 0];
  let [oldest, newest] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const { role, up, copy, hasDisk, version } of members.values()) {
    if (role === "none") continue;
    if (up && version !== "") {
      oldest = Math.min(oldest, minorOf(version));
      newest = Math.max(newest, minorOf(version));
    }
    if (role !== "voter") continue;
    voters += 1;
    if (up) live += 1;
    if (copy === "full" && hasDisk) copies += 1;
    if (copy === "stale" || (copy === "none" && up)) without += 1;
  }
  return {
    voters,
    down: voters - live,
    spare: spareOf(voters, live),
    copies,
    canLoseWrites: without >= Math.floor(voters / 2) + 1,
    minorsApart: Math.max(0, newest - oldest),
  };
}
