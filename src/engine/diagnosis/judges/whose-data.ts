/** Members whose data is not theirs, or no longer the cluster's. */
import { byHand, namesText, onlyIf, quorate } from "../../../base/errors/advice.ts";
import type { Judge } from "../finding.ts";
import { advisedRepair } from "../members/advised-repair.ts";
import { absence, judgeBySight, namesIn } from "./of-observed.ts";

const common = { isCertain: true, degrades: true } as const;

const dataReplaced = judgeBySight({
  ...common,
  id: "data-replaced",
  cause: "the only member serves other data than quorate recorded for it, as after a start on an empty disk",
  remedy: "run `quorate restore`; to keep the present data instead, run `quorate up --replace-data NAME`",
  leadsTo: ["started-empty"],
  sight: (evidence) =>
    evidence.members.flatMap(({ name, compared }) => {
      // A member that has lost only its write-ahead log has other IDs too, and a restore would drop its latest keys.
      if (compared?.replacedData === undefined || compared.skipsEntries === true) return [];
      const accept = byHand`run ${quorate("up", "--replace-data", name)} instead`;
      return {
        members: [name],
        what: `${name} does not serve the data that it had`,
        evidence: [`${name}: ${compared.replacedData}`],
        remedies: [...advisedRepair(evidence), onlyIf("this data is right", accept)],
      };
    }),
});

const dataMisplaced = judgeBySight({
  ...common,
  id: "data-misplaced",
  cause: "a member's directory is a copy of another member's, or directories have changed hosts",
  remedy: "`quorate recover`",
  leadsTo: [...absence, "process-failed"],
  restoreIsUseless: true,
  sight: (evidence) =>
    evidence.members.flatMap(({ name, compared, service }) => {
      const owner = compared?.dataOwner;
      if (owner === undefined) return [];
      return {
        members: [name],
        what: `${name} has the data of ${owner}`,
        evidence: [`host of ${name}: the write-ahead log in ${service?.folders[0]} has the member ID of ${owner}`],
        remedies: advisedRepair(evidence),
      };
    }),
});

/** They crash-loop once they reach the recovered cluster, and form a second one while they reach only each other. */
const oldMembers = judgeBySight({
  ...common,
  id: "old-members",
  cause: "hosts have returned with members that a recovery has removed, which may form a second cluster",
  remedy: "`quorate recover`",
  leadsTo: [
    ...absence,
    "process-failed",
    "process-paused",
    "member-removed",
    "data-inconsistent",
    "peer-unreachable",
    "quorum-lost",
    "waits-for-quorum",
  ],
  restoreIsUseless: true,
  sight({ members }) {
    const old = members.filter(({ compared }) => compared?.isFromBeforeRecovery === true);
    if (old.length === 0) return [];
    return [
      {
        members: namesIn(old),
        what: `the data of ${namesText(namesIn(old))} is from before a recovery`,
        evidence: old.flatMap(({ name, api }) =>
          api?.state === "serving" ? `${name} serves clients at revision ${api.revision}` : [],
        ),
        remedies: [
          byHand`run ${quorate("recover")}, which keeps that data under another name, and adds them as new members`,
        ],
      },
    ];
  },
});

export const dataJudges: readonly Judge[] = [dataReplaced, dataMisplaced, oldMembers];
