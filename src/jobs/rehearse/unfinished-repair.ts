/** The staged data of an unfinished repair lies where a rehearsal would put its own. */
import { byHand, quorate } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { factsOf } from "../../engine/observe/facts-of.js";
import { observe } from "../../engine/observe/observe.js";
import type { World } from "../../world/world.js";
import type { Survey } from "../run/survey/survey.js";

/** To be called under the lock, since a repair may have begun after the survey. @throws QuorateError E_UNFINISHED */
export async function demandNoUnfinishedRepair({ spec, versions }: Survey, world: World): Promise<void> {
  const observation = await observe(spec, world, versions);
  const { members, recovery } = factsOf(spec, observation, versions, await world.ledger.formed());
  const isRestoring = Object.values(members).some(({ restore }) => restore);
  if (!isRestoring && (recovery?.phase ?? "done") === "done") return;
  throw new QuorateError("E_UNFINISHED", "a restore or a recovery is unfinished", {
    remedies: [byHand`${quorate("doctor", "--fix")} continues it`],
  });
}
