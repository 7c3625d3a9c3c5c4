import type { Judge } from "../../finding.js";
import { forcedNewCluster } from "./forced-new-cluster.js";
import { listedAtLoopback } from "./listed-at-loopback.js";
import { listedUrlDiffers } from "./listed-url-differs.js";
import { peerNameUnresolved } from "./peer-name-unresolved.js";
import { nextStartUpgrades } from "./next-start-upgrades.js";
import { upgradeUnfinished } from "./upgrade-unfinished.js";
import { dataPredatesSettings } from "./data-predates-settings.js";

export const setupJudges: readonly Judge[] = [
  dataPredatesSettings,
  forcedNewCluster,
  listedAtLoopback,
  listedUrlDiffers,
  peerNameUnresolved,
  upgradeUnfinished,
  nextStartUpgrades,
];
