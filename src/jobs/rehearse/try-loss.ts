/** Chooses the member list and makes the plan again, from what the loss of some members' data would leave. */
import { QuorateError } from "../../base/errors/errors.ts";
import { adviceOf } from "../../base/errors/advised.ts";
import type { MemberList } from "../../cluster-file/member-list.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { chooseMemberList } from "../../engine/members/choose-list.ts";
import { listInAnswer } from "../../engine/members/of-answer.ts";
import { settingOf } from "../../engine/observe/member-start.ts";
import { reachableHost, servingIn } from "../../engine/observe/observation.ts";
import { withholding } from "../../engine/observe/withhold.ts";
import type { Planned } from "../run/compare-before-adding.ts";
import { planOf, type Survey } from "../run/survey/survey.ts";
import { peerUrlOf } from "../connect/machines/peer-url.ts";
import type { Trial } from "../run/preflight/trial.ts";

/**
 * @param stored the lists in the last backup, in the records and in the settings
 * @returns none on a cluster whose loss is real
 */
export function lossTrials(planned: Planned, stored: readonly MemberList[]): Trial[] {
  const { surveyed, plan } = planned;
  const { spec, observation } = surveyed;
  const victims = victimsOf(planned);
  const names = victims.map(({ name }) => name);
  if (!servingIn(observation.etcd).some(({ name }) => names.includes(name))) return [];
  const left = { ...surveyed, observation: withholding(spec, observation, names) };
  async function planAgain(): Promise<undefined> {
    // `recover` rebuilds an emptied member in this way.
    const replaceData = plan.goal === "rebuilt" ? names : [];
    const { problems } = planOf(left, { goal: plan.goal, replaceData });
    const refusal = problems.find(({ severity }) => severity === "refuse");
    if (refusal === undefined) return undefined;
    throw new QuorateError(
      refusal.code,
      `after the loss of ${names.join(", ")}: ${refusal.message}`,
      adviceOf(refusal),
    );
  }
  const found = wasFound(spec) ? victims.filter(({ name }) => reachableHost(observation, name)) : [];
  return [
    ...found.map((member): Trial => ({
      what: "the settings and the peer URL, without the member's data",
      member: member.name,
      run: async () => demandFound(member, left, stored),
    })),
    { what: `the plan for a loss of ${names.join(", ")}`, member: undefined, run: planAgain },
  ];
}

function victimsOf({ surveyed: { spec, diagnosis, upkeep }, plan }: Planned): readonly MemberSpec[] {
  if (plan.goal === "restored") return spec.members;
  if (diagnosis?.isSupposed === true) return spec.members.filter(({ name }) => name !== diagnosis.record?.survivor);
  return spec.members.filter(({ name }) => name === upkeep?.rebuild);
}

function demandFound(member: MemberSpec, { spec, observation }: Survey, stored: readonly MemberList[]): undefined {
  const { name, peer } = member;
  if (spec.machines?.members.find((one) => one.name === name)?.needsProcess === true)
    throw new QuorateError("E_NEEDS_HOSTS", `only its running process shows the settings of ${name}`, {
      next: "let its unit start etcd directly, or by a shell script that names the member and its data directory",
    });
  const host = reachableHost(observation, name);
  if (settingOf(member, host, "initial-advertise-peer-urls") !== undefined) return undefined;
  const answers = servingIn(observation.etcd).flatMap((one) =>
    one.listing ? listInAnswer(one.name, one.status, one.listing) : [],
  );
  const lists = [chooseMemberList([...answers, ...stored]) ?? [], stored].flat();
  const own = {
    name,
    id: undefined,
    written: undefined,
    settings: host?.definition?.settings ?? {},
    addresses: host?.addresses ?? [],
  };
  const { peerUrl = peer.url } = peerUrlOf(own, lists);
  if (peerUrl === peer.url || spec.members.length === 1) return undefined;
  throw new QuorateError("E_ADOPT_LAYOUT", `without its data, ${name} would be listed at another peer URL`, {
    expected: peer.url,
    found: peerUrl,
    next: "take a new backup, or set --initial-advertise-peer-urls in its settings",
  });
}
