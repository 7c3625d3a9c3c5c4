/** Whether the quorum is really lost: what is known of each voter, and the reasons for doubt. */
import { isSuccessorOf, peerAddressesOf } from "../../cluster-file/replaced-member.ts";
import { everyone } from "../../cluster-file/spec.ts";
import { adviceWord, byHand, onlyIf } from "../../base/errors/advice.ts";
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { isUsable } from "../copies/copy.ts";
import { saysNoLeader, tlsRefusalOf } from "../observe/failed-request.ts";
import { servingIn } from "../observe/observation.ts";
import type { Objection } from "./diagnosis.ts";
import { isRunning, stopAll, type Situation } from "./situation.ts";
import type { Survivor } from "./survivor.ts";

export interface Voter extends ListedMember {
  /** Its peer port answers a host, or this machine. */
  readonly answers: boolean;
  /** It answers at the peer URL of its settings, which the member list does not have. */
  readonly answersElsewhere?: boolean;
  /** Only the hosts get through to it, so it may serve clients. */
  readonly isShutOut?: boolean;
  /** No bytes arrive from it, whatever etcd says of its connections. */
  readonly isUnheard?: boolean;
}

/** quorate's name for an entry of the member list; its ID when its host is unknown. */
export const nameOfEntry = (
  { spec }: Situation,
  survivors: readonly Survivor[],
  { id, name, peerUrls }: ListedMember,
): string =>
  (
    survivors.find((one) => one.id === id && one.damage?.kind !== "misplaced") ??
    everyone(spec).find(({ peer }) => peerUrls.includes(peer.url))
  )?.name ?? (isOfRemovedContainer(spec, name) ? name : id);

/** A container that was removed is in no spec, and doctor calls its member by the name in the member list. */
const isOfRemovedContainer = ({ workload, members }: Situation["spec"], name: string): boolean =>
  workload !== undefined && /^\w[\w.-]*$/.test(name) && members.every((member) => member.name !== name);

/** Voters that may be part of a working cluster, or that could not be stopped. */
export function doubtsAbout(
  situation: Situation,
  survivors: readonly Survivor[],
  voters: readonly Voter[],
): Objection[] {
  const { spec, facts, observation } = situation;
  // A stale survivor does not know the members that have joined since.
  const later = spec.members
    .filter(({ name }) => facts.members[name]?.reachable !== "yes" && !voters.some((one) => one.name === name))
    .map(({ name }): Voter => ({ id: "", name, peerUrls: [], clientUrls: [], isLearner: false, answers: false }));
  return [...voters, ...later].flatMap((voter): Objection[] => {
    const { id, name, answers, answersElsewhere = false, isUnheard = false } = voter;
    const { reachable, serving } = facts.members[name] ?? {};
    const hasAnswered = answers || answersElsewhere || serving === "yes" || saysNoLeader(observation.etcd[name]);
    const doubt = { code: "E_MAY_SERVE", member: name } as const;
    if (reachable === "yes") {
      const isSound = survivors.some((one) => one.name === name && isUsable(one));
      if (!isSound || !isRunning(situation, name) || (hasAnswered && voter.isShutOut !== true)) return [];
      // Its port is reached then. The cause and the advice are added from the evidence.
      const why = tlsRefusalOf(observation.etcd[name]);
      if (why !== undefined)
        return [
          {
            ...doubt,
            message: `etcd runs on ${name}, and may have a quorum; TLS with it fails (${why})`,
            passing: true,
          },
        ];
      const message = `etcd runs on ${name} and does not answer this machine, so it may have a quorum`;
      const advice = adviceFor(
        spec,
        byHand`make its client port reachable from here`,
        onlyIf("it hangs", stopAll(spec)),
      );
      return [{ ...doubt, message, ...advice, passing: true }];
    }
    const witness = servingIn(observation.etcd).find(({ links }) =>
      links?.some(({ to, active }) => to === id && active && !isUnheard),
    );
    if (hasAnswered || witness !== undefined) {
      const sign = witness === undefined ? "it answers" : `${witness.name} is connected to it`;
      const message = `the host of ${name} cannot be reached, but its etcd still runs: ${sign}`;
      return [{ ...doubt, message, next: "make its host reachable, or switch it off", passing: true }];
    }
    if (isSaidGone(situation, name, voter)) return [];
    const next = `bring its host back; or make sure that it is switched off or destroyed, and add --gone ${adviceWord(name)}`;
    return [{ ...doubt, message: `${name} cannot be observed, and may still serve clients elsewhere`, next }];
  });
}

/** `--gone` takes a member's name, its ID, or the address of its peer port, also as doctor's NAME@HOST:PORT. */
export function isSaidGone({ options }: Situation, name: string, entry?: ListedMember): boolean {
  const addresses = peerAddressesOf(entry?.peerUrls ?? []);
  const words = [name, entry?.id, ...addresses];
  const isMeant = (word: string): boolean =>
    words.includes(word) || isSuccessorOf(word, name) || addresses.some((address) => word.endsWith(`@${address}`));
  return options.gone?.some(isMeant) === true;
}
