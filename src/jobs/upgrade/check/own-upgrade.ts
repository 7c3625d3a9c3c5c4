/** What refuses quorate's own upgrade: the findings of the check that the plan itself does not mend. */
import type { Remedy } from "../../../base/errors/remedy.ts";
import { certificateFaults } from "../../../data/upgrade/certificate-rules.ts";
import { diagnose } from "../../../engine/diagnosis/diagnose.ts";
import { startOf } from "../../../engine/observe/member-start.ts";
import { reachableHost } from "../../../engine/observe/observation.ts";
import type { Plan, Problem } from "../../../engine/plan/plan.ts";
import { faultFindings, unreadFinding } from "../../../engine/upgrade/certificates.ts";
import type { UpgradeFinding } from "../../../engine/upgrade/check.ts";
import { againstRestart, asObstacle, restartExamination } from "../../../engine/upgrade/restart.ts";
import { adviceFor, siteOfCluster } from "../../../platforms/of-cluster.ts";
import type { World } from "../../../world/world.ts";
import type { Survey } from "../../run/survey/survey.ts";
import { examineCluster } from "../../doctor/examine-cluster.ts";
import { readTls, tlsOnHost } from "./read-tls.ts";
import { replacesCertificates } from "../../../engine/steps/kinds.ts";

/** The plan writes each unit anew, and starts the member with it. */
const byEveryPlan: readonly Remedy["kind"][] = ["start", "restart", "set-version"];

export async function obstaclesToUpgrade(survey: Survey, plan: Plan, world: World): Promise<Problem[]> {
  const { spec, observation } = survey;
  // Another version may be the way out for a member that is down, and the plan's own guards keep the quorum then.
  if (spec.members.some(({ name }) => observation.etcd[name]?.state !== "serving")) return [];
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const renewed = steps.filter(replacesCertificates).map(({ member }) => member);
  const isPlanned = (remedy: Remedy): boolean =>
    remedy.kind === "renew-certificates"
      ? remedy.members.every((name) => renewed.includes(name))
      : byEveryPlan.includes(remedy.kind);
  const diagnosis = diagnose(await examineCluster(spec, world, restartExamination));
  const obstacles = [
    ...againstRestart(diagnosis)
      .filter(({ remedies }) => !remedies.every(isPlanned))
      .map(asObstacle),
    ...(await certificateObstacles(survey, renewed, world)),
  ];
  return obstacles.map(({ id, members, what, ...advice }) => ({
    code: "E_RESTART_UNSAFE",
    member: members.length === 1 ? members[0] : undefined,
    message: `${what} (${id})`,
    severity: "refuse",
    ...advice,
  }));
}

async function certificateObstacles(
  { spec, observation, version }: Survey,
  renewed: readonly string[],
  world: World,
): Promise<UpgradeFinding[]> {
  const kept = spec.tls === undefined ? [] : spec.members.filter(({ name }) => !renewed.includes(name));
  const members = await Promise.all(
    kept.map((member) => {
      const flags = startOf(member, reachableHost(observation, member.name))?.flags ?? {};
      return readTls(member.name, member.peer.url, tlsOnHost(world.host(member.name), flags, { withKeys: false }));
    }),
  );
  const drafts = [
    ...faultFindings(certificateFaults(members, version, world.clock.now()), version, siteOfCluster(spec)),
    ...members
      .filter(({ unread }) => unread.length > 0)
      .map(({ name, unread }) => unreadFinding({ member: name, paths: unread })),
  ];
  return drafts.map(({ id, members: names, what, remedies }) => ({
    id,
    members: names,
    what,
    ...adviceFor(spec, ...remedies),
  }));
}
