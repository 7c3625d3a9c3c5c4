import { quorateText } from "../../base/errors/instructions.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { adviceWord, byHand, quorate } from "../../base/errors/advice.ts";
import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { desiredQuotaOf } from "../observe/database.ts";
import { withMember } from "../observe/facts.ts";
import type { DatabaseCopies, NewData, SalvageOrder } from "../../data/salvage/order.ts";
import { stage, type Staging } from "./new-data.ts";
import { forgetUnset } from "./restored-passwords.ts";
import type { StepBase, StepContext, StepKind } from "./step.ts";
import { filesIn, room } from "./needs.ts";
import { posix } from "node:path";
import type { Host } from "../../adapters/host/host.ts";
import { filesIn as filesOnHost } from "../../adapters/host/stream-file.ts";

/** Put a changed copy of a member's data beside it, as a cluster of one, and try it. The member is not touched. */
export interface CopyData extends StepBase<"copy-data">, Pick<Staging, "note" | "startIsTrial"> {
  /** The data folder, then that of the log if it is a separate one. */
  readonly copies: readonly { readonly path: string; readonly to: string }[];
  readonly order: SalvageOrder;
  /** etcd's user and group. */
  readonly user: string;
  readonly group: string;
}

export const copyData: StepKind<CopyData> = {
  kind: "copy-data",
  risk: "none",
  actsOn: "operator",
  needs: () => [...filesIn(), room("data", "copy")],
  changes: () => [],
  timeoutMs: 30_000,
  title: ({ copies, startIsTrial }) =>
    `create the new data in ${copies.map(({ to }) => to).join(" and ")}${startIsTrial ? "" : ", and test it with etcd"}`,
  effect: ({ member, note }, now) => withMember(now, member, { staged: note.text }),
  async run(step, context) {
    try {
      const planned = context.newData;
      const isThere = planned !== undefined && (await isStillThere(planned, context.world.host(step.member)));
      const data = isThere ? planned : await survivorsData(step, context);
      await stageSurvivor(step, data, context).finally(() => data.remove());
      await forgetUnset(context.spec, context.world, data.enabledAuth?.unset ?? []);
    } catch (error) {
      throw withAlternative(step.member, error);
    }
  },
};

/** A work copy ends with the connection, which may have been lost while the plan waited for consent. */
async function isStillThere({ workCopy }: NewData, host: Host): Promise<boolean> {
  return (
    workCopy === undefined || (await filesOnHost(host, posix.join(workCopy.directory, "new/member/snap"))).has("db")
  );
}

/** Makes the step's data on this machine. @throws as `World.salvage` */
export async function survivorsData(
  { member, order }: CopyData,
  { spec, world, laterAuth }: Pick<StepContext, "spec" | "world" | "laterAuth">,
  copyDatabase?: (to: string) => Promise<void>,
  copies?: DatabaseCopies,
): Promise<NewData> {
  invariant(world.salvage !== undefined, "this world cannot salvage data");
  const salvaged = await world.salvage(
    memberNamed(spec, member),
    await withUserChanges({ ...order, laterAuth }, world),
    copyDatabase,
    copies,
  );
  return { ...salvaged, files: { [member]: salvaged.files } };
}

/** A survivor that may lack writes may also lack the removal of a user, or a new password. */
export const withUserChanges = async (
  order: SalvageOrder,
  { passwords }: StepContext["world"],
): Promise<SalvageOrder> =>
  order.setsBack === undefined ? order : { ...order, userChanges: await passwords.changes() };

function stageSurvivor(step: CopyData, data: NewData, context: StepContext): Promise<void> {
  const files = data.files[step.member];
  invariant(files !== undefined, "the new data is that of another member");
  const total = files.reduce((sum, { length }) => sum + length, data.workCopy?.length ?? 0);
  if (total >= (desiredQuotaOf(context.spec) ?? Infinity)) {
    const recoverSpace = quorateText(context.spec, "recover-space");
    context.warn(`the database fills its quota, so etcd will reject writes: run ${recoverSpace} afterwards`);
  }
  return stage({ ...step, files, staged: step.copies.map(({ to }) => to), owner: step.user }, data, context);
}

function withAlternative(member: string, error: unknown): unknown {
  if (!(error instanceof QuorateError) || error.code !== "E_SCRATCH_ETCD") return error;
  const remedies = [
    byHand`no member was stopped or changed. Check that TMPDIR has room for twice the database. If it has, choose another member than ${adviceWord(member)} with --from, or run ${quorate("restore")}`,
  ];
  return new QuorateError(error.code, error.message, { where: member, remedies });
}
