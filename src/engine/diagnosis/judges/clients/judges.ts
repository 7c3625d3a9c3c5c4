import type { Judge } from "../../finding.ts";
import { tokenOfOtherKey, tokenRefused } from "../peers/warned.ts";
import { advertisedUrl } from "./advertised-url.ts";
import { clientError } from "./client-error.ts";
import { gatewayRefusesCn } from "./gateway-refuses-cn.ts";
import { gatewayOff } from "./gateway-off.ts";
import { clientCutOff, clientOutdated } from "./listed-clients.ts";
import { requestTooLarge } from "./request-too-large.ts";
import { revisionCompacted } from "./revision-compacted.ts";
import { v2Off } from "./v2-off.ts";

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
