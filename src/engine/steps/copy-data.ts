import type { Host, Owner } from "../../adapters/host/host.js";
import { quorateText } from "../../base/errors/instructions.js";
import { connectionFlags } from "../../cluster-file/connection.js";
import { memberNamed } from "../../cluster-file/spec.js";
import { adviceWord, byHand, quorate } from "../../base/errors/advice.js";
import { invariant, QuorateError } from "../../base/errors/errors.js";
import { quotaOf } from "../observe/database.js";
import { withMember } from "../observe/facts.js";
import type { Salvaged, SalvagedFile, SalvageOrder } from "../../data/salvage/order.js";
import { putText, type TextFile } from "./put-text.js";
import { receiving, stagedPlaceOf, type SendData } from "./send-data.js";
import type { StepBase, StepContext, StepKind } from "./step.js";

/** Put a changed copy of a member's data beside it, as a cluster of one, and try it. The member is not touched. */
export interface CopyData extends StepBase<"copy-data"> {
  /** The data folder, then that of the log if it is a separate one. */
  readonly copies: readonly { readonly path: string; readonly to: string }[];
  readonly order: SalvageOrder;
  /** etcd's user and group. */
  readonly user: string;
  readonly group: string;
  /** The file that exists only while the copy is complete and tried. */
  readonly note: TextFile;
}

export const copyData: StepKind<CopyData> = {
  kind: "copy-data",
  risk: "none",
  actsOn: "operator",
  timeoutMs: 30_000,
  title: ({ copies }) => `make the new data in ${copies.map(({ to }) => to).join(" and ")}, and try it`,
  effect: ({ member, note }, now) => withMember(now, member, { staged: note.text }),
  async run(step, context) {
    const { world, spec } = context;
    invariant(world.salvage !== undefined, "this world cannot salvage data");
    const host = world.host(step.member);
    const clear = [step.note.path, ...step.copies.map(({ to }) => to)].map((path) => ({ do: "remove" as const, path }));
    await host.act(clear);
    try {
      const salvaged = await world.salvage(memberNamed(spec, step.member), step.order);
      await sendAndTry(step, context, salvaged).finally(() => salvaged.remove());
    } catch (error) {
      // The member may still run, so a failure must not leave its disk full.
      await host.act(clear).catch(() => undefined);
      throw withAlternative(step.member, error);
    }
    await host.act([putText(step.note)]);
  },
};

async function sendAndTry(step: CopyData, context: StepContext, salvaged: Salvaged): Promise<void> {
  const { files } = salvaged;
  const total = files.reduce((sum, { length }) => sum + length, 0);
  if (total >= (quotaOf(context.spec, { dbSizeQuota: 0n }) ?? Infinity)) {
    const recoverSpace = quorateText(connectionFlags(context.spec), "recover-space");
    context.warn(`the database fills its quota, so etcd will reject writes: run ${recoverSpace} afterwards`);
  }
  const staged = step.copies.map(({ to }) => to);
  const owner = { owner: step.user, group: step.group };
  const sent = sendFiles(context.world.host(step.member), files, { staged, ...owner }, context.progress);
  for (const outcome of await Promise.allSettled([salvaged.tryOut(), sent]))
    if (outcome.status === "rejected") throw outcome.reason;
}

function withAlternative(member: string, error: unknown): unknown {
  if (!(error instanceof QuorateError) || error.code !== "E_SCRATCH_ETCD") return error;
  const remedies = [
    byHand`no member was stopped or changed. If TMPDIR has room for twice the database, choose another member than ${adviceWord(member)} with --from, or run ${quorate("restore")}`,
  ];
  return new QuorateError(error.code, error.message, { where: member, remedies });
}

/** A file with a known difference is made from the host's own, and is sent whole only if that has changed meanwhile. */
export async function sendFiles(
  host: Host,
  files: readonly SalvagedFile[],
  { staged, ...owner }: Owner & Pick<SendData, "staged">,
  progress: StepContext["progress"],
): Promise<void> {
  const whole = new Set(files);
  for (const file of files) {
    const { difference, length, sha256 } = file;
    if (difference === undefined || sha256 === undefined) continue;
    const answer = (isMade: boolean): void => void (isMade && whole.delete(file));
    await host.act([
      { do: "receive-changes", ...stagedPlaceOf(staged, file), ...difference, length, sha256, ...owner, answer },
    ]);
  }
  const total = [...whole].reduce((sum, { length }) => sum + length, 0);
  const actions = [...whole].map((file) => receiving(staged, file, owner));
  await host.act(actions, (sent) => progress(Math.min(sent, total), total, "data"));
}
