/** Where the members that answer need not have the same data, the verdict on copies chooses the source of a backup. */
import type { Cluster } from "../../adapters/etcd/cluster.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { passingOver } from "../../data/backup/source-identity.ts";
import { deadline, NoSoundSource, type Answers, type PassedOver, type Source } from "../../data/backup/source.ts";
import type { Copy } from "../../engine/copies/copy.ts";
import { judgeCopies } from "../../engine/copies/judge-copies.ts";
import { servedCopy } from "../../engine/copies/served-copy.ts";
import { findTwins } from "../../engine/observe/twins.ts";

type SourceCopy = Copy & { readonly source: Source };

const copyOf = (source: Source): SourceCopy => ({ ...servedCopy(source.name, source.status), source });

export interface Histories {
  /** Without the twins that have no keys beside one that has. */
  readonly answers: Answers;
  /** E_DATA_FORKED; absent when there is one history. */
  readonly refusal?: NoSoundSource;
}

/**
 * Members that were started with the same default flags are separate clusters, and have the same IDs. A twin that
 * answers a linearizable read has a quorum of its own, and so writes of its own.
 */
export async function historiesAmong({ members }: Connection, asked: Answers, cluster: Cluster): Promise<Histories> {
  const answers = asked.serving.map((source) => ({
    ...source,
    url: members.find((member) => member.name === source.name)?.client.url ?? "",
  }));
  const twins = await findTwins(answers, cluster, deadline);
  if (twins.size === 0) return { answers: asked };
  const apart = answers.filter(({ url }) => twins.has(url) || [...twins.values()].includes(url));
  const copies = apart.map((source): SourceCopy => ({ ...copyOf(source), isTwin: true }));
  const verdict = judgeCopies(copies);
  const whole = copies.find((one) => verdict.mayHaveMoreKeys(one).length === 0);
  if (whole === undefined)
    return { answers: asked, refusal: forked(apart, "back up each of them, with its endpoint alone") };
  const isLeftOut = ({ name }: Source): boolean => name !== whole.name && apart.some((one) => one.name === name);
  return {
    answers: passingOver(asked, isLeftOut, { reason: "differs", message: "is a separate cluster, and has no keys" }),
    refusal: forked(apart, `back up ${whole.name} with its endpoint alone: the others have no keys`),
  };
}

function forked(apart: readonly Source[], next: string): NoSoundSource {
  const found = apart.map(({ name, status }): PassedOver => ({
    member: name,
    reason: "differs",
    message: `is at revision ${status.revision}`,
  }));
  const why = `${apart.length} endpoints lead to separate clusters with the same IDs, and a backup would have the keys of one`;
  const remedies = [byHand`${next}`, byHand`see ${quorate("doctor")}`];
  return new NoSoundSource("E_DATA_FORKED", why, found, remedies);
}

/** The sources of a stale copy: the voters of the largest cluster by their rank, and last those under an alarm. */
export function lastResorts({ serving, isolated }: Answers): Source[] {
  const voters = [...serving, ...isolated].filter(({ status }) => !status.isLearner);
  const companions = ({ status }: Source): number =>
    voters.filter((other) => other.status.clusterId === status.clusterId).length;
  const isAlarmed = ({ status }: Source): number =>
    Number(status.errors.some((error) => error.includes(`memberID:${BigInt(`0x${status.memberId}`)} alarm:CORRUPT`)));
  return judgeCopies(voters.map(copyOf))
    .ranking.map(({ source }) => source)
    .sort((a, b) => companions(b) - companions(a) || isAlarmed(a) - isAlarmed(b));
}
