/** What `status` says of the clients that the cluster file lists. These findings name no member, and have no repair. */
import { byHand } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, ListedClientEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { isLed } from "../of-observed.ts";

const isCutOff = ({ code }: ListedClientEvidence): boolean => code === "E_CLIENT_CUT_OFF";

/** No client is served without a leader, and a restore stops the API servers on purpose. */
const problemsIn = ({ listedClients = [], members, unfinished }: ClusterEvidence): readonly ListedClientEvidence[] =>
  members.some(isLed) && unfinished === undefined ? listedClients : [];

const told = ({ message, edits, next, remedies }: ListedClientEvidence): Omit<Found, "symptom" | "impact"> => ({
  members: [],
  certainty: "certain",
  what: message,
  evidence: edits.map((line) => `edit needed: ${line}`),
  remedies: remedies ?? [byHand`${next}`],
});

export const clientCutOff: Judge = {
  id: "client-cut-off",
  texts: ["E_CLIENT_CUT_OFF"],
  cause: "a client that the cluster file lists cannot connect to etcd from its host, or is still stopped for a restore",
  remedy: "run `quorate up`; if doctor prints an edit for the client's host, make that edit",
  judge: (evidence) =>
    problemsIn(evidence)
      .filter(isCutOff)
      .map((problem) => ({
        ...told(problem),
        symptom: `etcd serves, but ${problem.client} is cut off`,
        impact: "risk",
      })),
};

export const clientOutdated: Judge = {
  id: "client-outdated",
  texts: ["E_CLIENT_OUTDATED", "E_CLIENT_UNFIT"],
  cause: "a client that the cluster file lists has earlier settings or files, or quorate cannot update it",
  remedy: "run `quorate up`; if doctor prints an edit for the client's host, make that edit",
  judge: (evidence) =>
    problemsIn(evidence)
      .filter((problem) => !isCutOff(problem))
      .map((problem) => ({ ...told(problem), symptom: `${problem.client} is not up to date`, impact: "note" })),
};
