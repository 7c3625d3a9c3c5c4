import type { Judge } from "../../finding.ts";
import { handshakesRejected, peerHangsUp, schemeMismatch } from "../peers/handshakes.ts";
import { keyUsage } from "../tls/key-usage.ts";
import { memberListsDiffer, removedMemberCalls } from "../peers/warned.ts";
import { learnerAbsent } from "./learner-absent.ts";
import { learnerNotPromoted } from "./learner-not-promoted.ts";
import { peerDown } from "./peer-down.ts";
import { peerPortRefused } from "./peer-port-refused.ts";
import { peerUnreachable } from "./peer-unreachable.ts";
import { quorumLost } from "./quorum-lost.ts";
import { voterNeverStarted } from "./voter-never-started.ts";

export const leaderJudges: readonly Judge[] = [
  keyUsage,
  schemeMismatch,
  handshakesRejected,
  peerUnreachable,
  peerPortRefused,
  voterNeverStarted,
  quorumLost,
  peerDown,
  peerHangsUp,
  learnerAbsent,
  learnerNotPromoted,
  memberListsDiffer,
  removedMemberCalls,
];
