import type { Judge } from "../../finding.js";
import { tokenOfOtherKey, tokenRefused } from "../peers/warned.js";
import { advertisedUrl } from "./advertised-url.js";
import { clientError } from "./client-error.js";
import { gatewayRefusesCn } from "./gateway-refuses-cn.js";
import { gatewayOff } from "./gateway-off.js";
import { clientCutOff, clientOutdated } from "./listed-clients.js";
import { requestTooLarge } from "./request-too-large.js";
import { revisionCompacted } from "./revision-compacted.js";
import { v2Off } from "./v2-off.js";

export const clientsJudges: readonly Judge[] = [
  clientCutOff,
  clientOutdated,
  requestTooLarge,
  gatewayOff,
  gatewayRefusesCn,
  advertisedUrl,
  revisionCompacted,
  v2Off,
  tokenOfOtherKey,
  tokenRefused,
  clientError,
];
