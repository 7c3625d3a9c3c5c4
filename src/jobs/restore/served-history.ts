/** Tells a restore that undoes a mistake from one that brings lost data back. */
import { byHand, otherwise, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { everyone } from "../../cluster-file/spec.ts";
import { servesHistoryOf } from "../../data/backup/live-lineage.ts";
import { servingIn, servingUrl } from "../../engine/observe/observation.ts";
import type { KnownRevision } from "../../engine/plan/revision-bump.ts";
import type { World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";
import type { FetchedSnapshot, IsServed } from "./restore-source.ts";

/** @param jumps the revisions at which restores and recoveries have continued the cluster */
export const servedIn =
  ({ spec, observation }: Survey, world: World, jumps: readonly KnownRevision[]): IsServed =>
  async (backup, revision) => {
    const ahead = servingIn(observation.etcd).filter(
      ({ status }) => status.leaderId !== "0" && status.revision >= revision,
    );
    // A repair changes the ID or Raft's numbers, and the cluster goes on all the same.
    const hasJumped = (now: bigint): boolean => jumps.some((jump) => revision < jump.revision && jump.revision <= now);
    if (ahead.some(({ status }) => hasJumped(status.revision))) return true;
    const members = everyone(spec).filter((member) => ahead.some(({ name }) => name === member.name));
    return servesHistoryOf(
      backup,
      members.map((member) => world.cluster.member(servingUrl(observation, member))),
    );
  };

/** @throws QuorateError E_WHICH_POINT */
export function demandUnambiguous({ isAmbiguous, title, name = "proven" }: FetchedSnapshot): void {
  if (isAmbiguous !== true) return;
  throw new QuorateError("E_WHICH_POINT", `the cluster serves its data, and the archive has writes after ${title}`, {
    found: "these writes may be wanted, or may hold the mistake that is to be undone; nothing was changed",
    remedies: [
      byHand`to keep the writes before a mistake, add \`--time\` or \`--revision\` with a point before it`,
      otherwise(byHand`to keep all of them, run ${quorate("restore", "--revision", "latest")}`),
      otherwise(byHand`to give all of them up, run ${quorate("restore", name)}`),
    ],
  });
}
