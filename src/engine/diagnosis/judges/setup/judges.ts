import type { Judge } from "../../finding.ts";
import { forcedNewCluster } from "./forced-new-cluster.ts";
import { listedAtLoopback } from "./listed-at-loopback.ts";
import { listedUrlDiffers } from "./listed-url-differs.ts";
import { peerNameUnresolved } from "./peer-name-unresolved.ts";
import { nextStartUpgrades } from "./next-start-upgrades.ts";
import { upgradeUnfinished } from "./upgrade-unfinished.ts";
import { dataPredatesSettings } from "./data-predates-settings.ts";

export const setupJudges: readonly Judge[] = [
  dataPredatesSettings,
  forcedNewCluster,
  listedAtLoopback,
  listedUrlDiffers,
  peerNameUnresolved,
  upgradeUnfinished,
  nextStartUpgrades,
];
