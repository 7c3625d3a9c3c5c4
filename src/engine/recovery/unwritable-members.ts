/** Members with sound data on a disk that cannot be written. Their data is compared, but nothing can rest on them. */
import { everyone, type MemberSpec } from "../../cluster-file/spec.ts";
import type { Reachable } from "../../adapters/host/host.ts";
import { judgeCopies } from "../copies/judge-copies.ts";
import { reachableHost } from "../observe/observation.ts";
import { hasReadOnlyData, isUnwritable } from "../observe/writable-disks.ts";
import type { Situation } from "./situation.ts";
import type { Salvageable, Survivor } from "./survivor.ts";
import { isSaidGone } from "./voters.ts";
import { again, byHand, onlyIf } from "../../base/errors/advice.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Objection } from "./diagnosis.ts";

function holds(
  test: (member: MemberSpec, host: Reachable | undefined) => boolean,
  { spec, observation }: Situation,
  name: string,
): boolean {
  const member = everyone(spec).find((one) => one.name === name);
  return member !== undefined && test(member, reachableHost(observation, name));
}

/** etcd may still start on a full disk, so such a member is given up only when the operator says so. */
export const cannotStart = (situation: Situation, name: string): boolean =>
  holds(hasReadOnlyData, situation, name) || (holds(isUnwritable, situation, name) && isSaidGone(situation, name));

/**
 * A recovery writes on its survivor's host. Another member takes the place of one that cannot be written only if that
 * loses no key.
 * @param candidates the most advanced first
 */
export function usualSurvivor(
  situation: Situation,
  candidates: readonly [Salvageable, ...Salvageable[]],
  survivors: readonly Survivor[],
): Salvageable {
  const [first] = candidates;
  const isWritable = ({ name }: Salvageable): boolean => !holds(isUnwritable, situation, name);
  if (isWritable(first)) return first;
  const copies = judgeCopies(survivors);
  return candidates.find((one) => isWritable(one) && copies.mayHaveMoreKeys(one).length === 0) ?? first;
}

/** Their data would give the quorum back without any loss, so only the operator can give such members up. */
export const doubtsAboutUnwritable = (situation: Situation, names: readonly string[]): Objection[] =>
  names
    .filter((name) => !isSaidGone(situation, name))
    .map((name) => ({
      code: "E_READ_ONLY",
      member: name,
      message: `${name} has sound data, and cannot start on its read-only disk`,
      ...adviceFor(
        situation.spec,
        byHand`on the host of ${name}, check its disk and remount it read-write`,
        again,
        onlyIf("the disk is lost", {
          kind: "recover",
          gone: [...new Set([...(situation.options.gone ?? []), ...names])],
        }),
      ),
    }));
