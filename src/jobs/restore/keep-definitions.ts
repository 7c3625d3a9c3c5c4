/** Gives a restore the present `config` and `initialize` of Patroni, where the old cluster still serves them. */
import { ifEtcdFails, type Member, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand, joined } from "../../base/errors/advice.ts";
import { sha256Of } from "../../base/files/digest.ts";
import { everyone } from "../../cluster-file/spec.ts";
import { liveIdentity } from "../../data/backup/live-lineage.ts";
import type { Manifest } from "../../data/backup/manifest.ts";
import { identityInManifest } from "../../data/backup/succession.ts";
import { withDefinitions, type Coordination, type ExactChoice } from "../../data/coordination/coordination.ts";
import { judgeDefinitions, type DefinitionName, type DefinitionValues } from "../../data/coordination/definitions.ts";
import type { OldData } from "../../data/coordination/old-data.ts";
import { presentValues, whyBroken, type PresentValue } from "../../data/coordination/present-definitions.ts";
import { servingUrl } from "../../engine/observe/observation.ts";
import { latestRestore } from "../../engine/observe/restore-record.ts";
import type { PreparedRestore } from "../../engine/plan/restoration.ts";
import type { World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";

interface Keeping extends OldData, ExactChoice {
  readonly revision: bigint;
  readonly manifest: Manifest | undefined;
}

interface KeptDefinitions extends Pick<PreparedRestore, "definitionsRead"> {
  readonly coordination: Coordination;
  /** Empty unless the present values are kept. */
  readonly values: readonly DefinitionValues[];
}

/** Milliseconds for each request. */
const deadline = 10_000;

export async function keepDefinitions(surveyed: Survey, world: World, keeping: Keeping): Promise<KeptDefinitions> {
  const { coordination, definitions, patroniKeys, revision, manifest, exact } = keeping;
  if (definitions.length === 0) return { coordination, values: [] };
  const names = definitions.map(({ key, api, role }) => ({ key, api, role }));
  const [answer, ...others] = await answersTo(names, surveyed, world);
  if (answer === undefined || others.some(({ digest }) => digest !== answer.digest)) {
    const whyOld = answer === undefined ? "they could not be read from a quorum" : "the members differ on them";
    return { coordination: { ...coordination, whyOld }, values: [] };
  }
  const { status, digest } = answer;
  const values = definitions.map((one, index) => ({ ...one, present: answer.values[index] ?? "unknown" }));
  // An earlier restore has changed the ID and Raft's numbers, and has carried the keys on.
  const restoredId = latestRestore(surveyed.spec, surveyed.observation)?.record.clusterId;
  const comparable = status.clusterId === restoredId && manifest?.clusterId !== restoredId ? undefined : manifest;
  const recorded = comparable && identityInManifest(comparable);
  const live = await liveIdentity(answer, comparable);
  const whyOld = exact === true ? "--exact is given" : whyBroken(values, { revision, recorded, live });
  const judged = withDefinitions(coordination, judgeDefinitions(values, whyOld === undefined), patroniKeys);
  if (whyOld !== undefined) return { coordination: { ...judged, whyOld }, values: [] };
  return { coordination: judged, values, definitionsRead: { names, digest } };
}

/** The new data is made before consent, and planning again does not renew it. @throws QuorateError E_REFUSED */
export async function demandSameDefinitions(surveyed: Survey, world: World, prepared: PreparedRestore): Promise<void> {
  const read = prepared.definitionsRead;
  if (read === undefined) return;
  if ((await answersTo(read.names, surveyed, world)).every(({ digest }) => digest === read.digest)) return;
  throw new QuorateError("E_REFUSED", "Patroni's `config` or `initialize` has changed since the restore was planned", {
    where: surveyed.spec.name,
    remedies: [again, joined("; ", byHand`no data was replaced`)],
  });
}

interface Answer {
  readonly values: readonly PresentValue[];
  readonly digest: string;
  readonly member: Member;
  readonly status: MemberStatus;
}

async function answersTo(names: readonly DefinitionName[], surveyed: Survey, world: World): Promise<Answer[]> {
  const { spec, observation } = surveyed;
  const members = everyone(spec)
    .filter(({ name }) => observation.etcd[name]?.state === "serving")
    .map((member) => world.cluster.member(servingUrl(observation, member)));
  const answers = await Promise.all(members.map((member) => answerOf(member, names).catch(ifEtcdFails(undefined))));
  return answers.filter((answer) => answer !== undefined);
}

async function answerOf(member: Member, names: readonly DefinitionName[]): Promise<Answer> {
  const values = await presentValues(member, names, deadline);
  const digests = values.map((one) => (typeof one === "string" ? one : sha256Of(one.value)));
  return { values, digest: sha256Of(digests.join()), member, status: await member.status(deadline) };
}
