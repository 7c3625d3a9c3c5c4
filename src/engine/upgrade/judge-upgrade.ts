/**
 * What was seen → the verdict on an upgrade, with each remedy in the words of the platform. It uses the tables with
 * which an upgrade is planned: the hazards of versions, and their flags. Pure.
 */
import { instructionsFor } from "../../platforms/instructions.ts";
import type { Site } from "../../platforms/site.ts";
import { certificateFindings } from "./certificates.ts";
import type { CheckedMember, Draft, SeenMember, SeenUpgrade, UpgradeCheck, UpgradeFinding } from "./check.ts";
import { stateFindings, storedMemberFindings } from "./members.ts";
import { restartObstacles, uncomparedData } from "./restart.ts";
import { settingFindings } from "./settings.ts";
import { shownTarget } from "./target.ts";
import { trialFindings } from "./trials.ts";
import { unseenFindings } from "./unseen.ts";
import { v2Findings } from "./v2.ts";
import { skippedMinor, versionFindings } from "./versions.ts";

export function judgeUpgrade(seen: SeenUpgrade, site: Site): UpgradeCheck {
  const drafts = draftsOf(seen, site);
  const ofKind = (kind: Draft["kind"]): UpgradeFinding[] =>
    drafts
      .filter((draft) => draft.kind === kind)
      .map(({ id, members, what, remedies }) => ({ id, members, what, ...instructionsFor(remedies, site) }));
  const obstacles = [...restartObstacles(seen), ...ofKind("obstacle")];
  const unseen = ofKind("unseen");
  const isTried = seen.members.length > 0 && seen.members.every(({ trial }) => trial?.kind === "started");
  const unblocked = unseen.length === 0 && isTried ? "ready" : "not-fully-checked";
  return {
    verdict: obstacles.length > 0 ? "blocked" : unblocked,
    to: shownTarget(seen),
    members: seen.members.map(checkedMember),
    obstacles,
    warnings: ofKind("warning"),
    unseen,
  };
}

function draftsOf(seen: SeenUpgrade, site: Site): Draft[] {
  const skipped = skippedMinor(seen);
  if (skipped !== undefined) return [skipped];
  const byRules = [
    ...stateFindings(seen),
    ...versionFindings(seen),
    ...storedMemberFindings(seen, site),
    ...v2Findings(seen),
    ...settingFindings(seen),
    ...certificateFindings(seen, site),
    ...(seen.diagnosis === undefined || seen.members.length < 2 ? [] : uncomparedData(seen.diagnosis)),
  ];
  return [...byRules, ...trialFindings(seen, byRules), ...unseenFindings(seen)];
}

function checkedMember({ name, version, live, settings, database, log, trial }: SeenMember): CheckedMember {
  const read: CheckedMember["read"][number][] = [];
  if (live !== undefined) read.push("status");
  if (settings?.isComplete === true) read.push("settings");
  if (database !== undefined) read.push("database");
  if (log !== undefined) read.push("WAL");
  return { name, version, read, trial: trial?.kind ?? "left-out" };
}
