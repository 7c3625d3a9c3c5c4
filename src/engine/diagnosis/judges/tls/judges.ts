import type { Judge } from "../../finding.js";
import { clientRejected, tcpProbe } from "./client-rejected.js";
import { caExpired, certificateExpired } from "./expiry.js";
import { tlsFileUnusable } from "./lost-files.js";
import {
  certificateLacksAddress,
  certificateNotYetValid,
  certificateRefused,
  refusedByPeer,
  unknownAuthority,
} from "./refused.js";
import { handshakeRuledOut } from "./ruled-out.js";
import { sourceAddress } from "./source-address.js";
import { serverCertificateMisplaced } from "./server-address.js";

export const tlsJudges: readonly Judge[] = [
  tlsFileUnusable,
  certificateExpired,
  caExpired,
  certificateNotYetValid,
  unknownAuthority,
  certificateLacksAddress,
  sourceAddress,
  serverCertificateMisplaced,
  handshakeRuledOut,
  refusedByPeer,
  clientRejected,
  tcpProbe,
  certificateRefused,
];
