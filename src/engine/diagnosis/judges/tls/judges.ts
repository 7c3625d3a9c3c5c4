import type { Judge } from "../../finding.ts";
import { clientRejected, tcpProbe } from "./client-rejected.ts";
import { caExpired, certificateExpired } from "./expiry.ts";
import { tlsFileUnusable } from "./lost-files.ts";
import {
  certificateLacksAddress,
  certificateNotYetValid,
  certificateRefused,
  refusedByPeer,
  unknownAuthority,
} from "./refused.ts";
import { handshakeRuledOut } from "./ruled-out.ts";
import { sourceAddress } from "./source-address.ts";
import { serverCertificateMisplaced } from "./server-address.ts";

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
