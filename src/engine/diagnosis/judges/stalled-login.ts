/** Newer releases report their status only after a login, which needs a quorum and the hash of the password. */
import { failureCodes } from "../../../adapters/etcd/cluster.ts";
import { byHand, namesText, onlyIf } from "../../../base/errors/advice.ts";
import type { ClusterEvidence } from "../evidence/cluster-evidence.ts";
import type { Judge } from "../finding.ts";
import { firstWhy, judgeBySight, namesIn, silentMembers, type SilentMember } from "./of-observed.ts";

const stalledAt = (evidence: ClusterEvidence): SilentMember[] =>
  silentMembers(evidence).filter(({ api }) => api.code === failureCodes.loginStalled);

export const loginNeedsQuorum: Judge = judgeBySight({
  id: "login-needs-quorum",
  texts: ["context deadline exceeded"],
  cause: "the member reaches no quorum, without which it cannot check a password",
  remedy: "bring the other members back",
  sight(evidence) {
    const affected = stalledAt(evidence).filter(({ api }) => api.hasLeader !== true);
    if (affected.length === 0) return [];
    const members = namesIn(affected);
    const isShown = affected.some(({ api }) => api.hasLeader === false || api.why.includes("no leader"));
    const fault = isShown
      ? "reaches no quorum, without which it cannot check a password"
      : "completes no login: it reaches no quorum, or checks passwords slowly";
    const remedies = [byHand`bring the other members back; until then, only a client certificate can log in`];
    return [
      { members, what: `etcd on ${namesText(members)} runs, but ${fault}`, evidence: firstWhy(affected), remedies },
    ];
  },
});

export const loginSlow: Judge = judgeBySight({
  id: "login-slow",
  texts: ["context deadline exceeded"],
  cause: "the member has a leader, and a login by password takes too long: `bcrypt-cost` is high, or it is overloaded",
  remedy: "log in with a client certificate, or wait longer; lower `bcrypt-cost`, and set the password again",
  sight(evidence) {
    const affected = stalledAt(evidence).filter(({ api }) => api.hasLeader === true);
    if (affected.length === 0) return [];
    const members = namesIn(affected);
    return [
      {
        members,
        what: `etcd on ${namesText(members)} has a leader, but the login is slow: bcrypt-cost is high, or it is overloaded`,
        evidence: firstWhy(affected),
        remedies: [
          byHand`log in with a client certificate, or give the login up to 10 s with --command-timeout`,
          onlyIf(
            "bcrypt-cost is above 10",
            byHand`lower it, and set the password again, since a password keeps its cost`,
          ),
        ],
        onlyQuorate: true,
      },
    ];
  },
});
