/** The diagnosis that a cluster with a quorum would get if it lost that now. Only for a rehearsal. */
import { QuorateError } from "../../base/errors/errors.js";
import { MemberFiles } from "../../data/salvage/member-files.js";
import type { World } from "../../world/world.js";
import { choose } from "./choose.js";
import { unclear, type Diagnosed } from "./diagnosis.js";
import { readFiles } from "./read-files.js";
import { versionOf, type Situation } from "./situation.js";
import { isSalvageable, type OpenStore, type Survivor } from "./survivor.js";
import { nameOfEntry } from "./voters.js";

/** @param served the members, as a survey with a quorum has read them @throws QuorateError E_HOST_*, E_USAGE */
export async function supposeLoss(situation: Situation, world: World, served: readonly Survivor[]): Promise<Diagnosed> {
  const { spec, facts, options } = situation;
  const candidates = served
    .filter(({ name, store, damage }) => facts.members[name]?.reachable === "yes" && store && damage === undefined)
    .toSorted((a, b) => Number(b.leads === true) - Number(a.leads === true));
  const first = candidates.find(({ name }) => name === (options.from ?? name));
  const member = spec.members.find(({ name }) => name === first?.name);
  if (first === undefined || member === undefined)
    throw new QuorateError(
      "E_USAGE",
      `no sound member${options.from === undefined ? "" : ` ${options.from}`} has files that can be read`,
      {
        expected: candidates.map(({ name }) => name).join(", "),
      },
    );
  const found = await readFiles({
    files: new MemberFiles(world.host(member.name), member),
    version: versionOf(situation, member.name),
    served: Promise.resolve(first.store as OpenStore),
    copy: "",
    isStopped: false,
  });
  // The end of a WAL that is being written may look torn.
  const damage = found.damage?.kind === "torn-wal" ? undefined : found.damage;
  const chosen = { ...first, ...found, damage };
  const summary = `The cluster has a quorum. Its loss is supposed, with ${member.name} as the survivor.`;
  if (!isSalvageable(chosen)) {
    const message = `no cluster could continue from the files of ${member.name}`;
    return { survivors: served, diagnosis: unclear(summary, { code: "E_NO_SURVIVOR", member: member.name, message }) };
  }
  const voters = (chosen.store?.members ?? [])
    .filter(({ isLearner }) => !isLearner)
    .map((entry) => ({ ...entry, name: nameOfEntry(situation, served, entry), answers: false }));
  const choice = choose(situation, chosen, summary, [chosen], voters);
  return { survivors: [chosen], diagnosis: { case: "quorum-lost", summary, members: [], isSupposed: true, ...choice } };
}
