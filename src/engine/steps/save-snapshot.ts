import { failsAs } from "./ask-cluster.ts";
import type { RequestKind, StepBase } from "./step.ts";

/** Save the whole database on the operator's machine before a change that cannot be undone in another way. */
export interface SaveSnapshot extends StepBase<"save-snapshot"> {
  /** The source: a follower if there is one, to spare the leader. */
  readonly member: string;
  /** The purpose of the snapshot, and its name in the operator's records. */
  readonly label: string;
}

export const saveSnapshot: RequestKind<SaveSnapshot> = {
  kind: "save-snapshot",
  risk: "none",
  actsOn: "cluster",
  needsNoHost: true,
  guardedBy: ["client"],
  timeoutMs: 60_000,
  title: (step) => `save a snapshot of the database, as "${step.label}"`,
  guard(step, now) {
    if (now.members[step.member]?.caughtUp === "yes") return undefined;
    return { code: "E_NOT_CAUGHT_UP", message: `${step.member} does not serve or lags behind` };
  },
  effect: (step, now) => (now.saved.includes(step.label) ? now : { ...now, saved: [...now.saved, step.label].sort() }),
  async run(step, { world, urlOf, progress }) {
    let bytes = 0;
    const asked = world.cluster.member(urlOf(step.member));
    const counted = async function* (dbSize: bigint): AsyncGenerator<Uint8Array> {
      for await (const blob of asked.snapshot()) {
        bytes += blob.length;
        progress(bytes, Number(dbSize), "snapshot");
        yield blob;
      }
    };
    const interrupted = failsAs("E_SNAPSHOT", "the snapshot was interrupted", step.member);
    const { dbSize } = await asked.status(5_000).catch(interrupted);
    await world.ledger.saveSnapshot(step.label, counted(dbSize)).catch(interrupted);
  },
};
