import type { Judge } from "../finding.js";
import { advertisedUrl } from "./advertised-url.js";
import { gatewayCommonName } from "./gateway-common-name.js";
import { gatewayOff } from "./gateway-off.js";
import { revisionCompacted } from "./revision-compacted.js";
import { v2Off } from "./v2-off.js";

export const clientsJudges: readonly Judge[] = [gatewayOff, gatewayCommonName, advertisedUrl, revisionCompacted, v2Off];
