/** Lets the operator choose one side of a fork. */
import { byHand, joined, quorate, withBlank } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import type { Damage } from "../copies/copy.ts";
import { keptIn, type Fork, type Side } from "../copies/forks.ts";
import { appliedOf } from "../copies/rank.ts";
import { setAsideOf } from "../copies/set-aside.ts";
import { identityOnDisk } from "../observe/data-owner.ts";
import { unclear, type Diagnosis } from "./diagnosis.ts";
import { stopAll, type Situation } from "./situation.ts";

const namesOf = (side: Side): string[] => side.map(({ name }) => name);

/** @returns the side that `--from` gives up; undefined while the operator has not chosen, or it cannot be done yet */
export function sideGivenUp({ options, facts, observation }: Situation, { alone, others }: Fork): Side | undefined {
  const { from = "" } = options;
  const [kept, given] = namesOf(alone).includes(from) ? [alone, others] : [others, alone];
  const isOurs = identityOnDisk(observation, from).clusterId === facts.formed;
  const stillServes = given.some(({ name }) => observation.etcd[name]?.state === "serving");
  return namesOf(kept).includes(from) && isOurs && !stillServes ? given : undefined;
}

export const givenUpDamage: Damage = { kind: "forked", detail: "it is given up with --from" };

export function askAboutFork({ spec, facts, observation }: Situation, { alone, others }: Fork): Diagnosis {
  const keeping = (side: Side): Remedy => {
    const name = side[0]?.name ?? "";
    const toKeep = `to keep the data of ${namesOf(side).join(", ")}`;
    if (identityOnDisk(observation, name).clusterId === facts.formed)
      return byHand`${toKeep}, run ${quorate("recover", "--from", name)}`;
    const data = spec.members.find((member) => member.name === name)?.paths.data ?? "";
    return byHand`${toKeep}, copy ${data} from ${name} to this machine, and run ${withBlank(quorate("restore", "--snapshot", "COPY"))}`;
  };
  const lone = namesOf(alone).join(", ");
  const rest = namesOf(others).join(", ");
  return unclear(`The data has two histories. ${described(alone, others)} ${described(others, alone)}`, {
    code: "E_DATA_FORKED",
    member: undefined,
    message: `${lone} has gone on as a cluster of its own, so it and ${rest} may each have writes that the other lacks`,
    ...adviceFor(spec, stopAll(spec), keeping(alone), joined(", or ", keeping(others))),
  });
}

function described(side: Side, [opposite]: Side): string {
  const [first] = side;
  const { revision, consistentIndex, recent = [] } = first?.store ?? {};
  const logged = first === undefined || opposite === undefined ? [] : setAsideOf(first, keptIn(opposite)).logged;
  const unapplied = logged.filter(({ index }) => first !== undefined && index > appliedOf(first));
  const keys = [...recent.map(({ key }) => key), ...unapplied.flatMap((request) => request.keys)];
  const last = keys.slice(-3).map((key) => JSON.stringify(key));
  const more = unapplied.length === 0 ? "" : `, and ${unapplied.length} more in its WAL`;
  const writes = last.length === 0 ? "" : `, last written ${last.join(", ")}`;
  return `${namesOf(side).join(", ")}: revision ${revision}${more}, Raft index ${consistentIndex}${writes}.`;
}
