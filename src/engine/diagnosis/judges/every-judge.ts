/** The only list of judges, by the symptom that leads to them. */
import { clientsJudges } from "./clients/judges.js";
import { endingJudges } from "./ending/judges.js";
import type { Judge } from "../finding.js";
import { leaderJudges } from "./leader/judges.js";
import { proxy } from "./leader/proxy.js";
import { nodeMemberJudges } from "./nodes/members.js";
import { podJudges } from "./nodes/pods.js";
import { accessJudges, noAnswer } from "./of-access.js";
import { answerJudges } from "./of-answers.js";
import { hostJudges } from "./of-hosts.js";
import { outlivedErrors } from "./outlived-errors.js";
import { systemError } from "./peers/system-error.js";
import { setupJudges } from "./setup/judges.js";
import { rootPassword } from "./setup/root-password.js";
import { settingsMistaken } from "./setup/settings-mistaken.js";
import { slowJudges } from "./slow/judges.js";
import { spaceJudges } from "./space/judges.js";
import { loginNeedsQuorum, loginSlow } from "./stalled-login.js";
import { statefulSetJudges } from "./stateful-set.js";
import { strayEndpoint } from "./stray-endpoints.js";
import { tlsJudges } from "./tls/judges.js";
import { dataJudges } from "./whose-data.js";
import { dataOnNoVolume } from "./no-volume.js";

export const judgesBySymptom: Readonly<Record<string, readonly Judge[]>> = {
  "A member crashes, or does not start": [
    settingsMistaken,
    ...endingJudges,
    ...hostJudges,
    noAnswer,
    systemError,
    outlivedErrors,
  ],
  "Flags, names or addresses are wrong": setupJudges,
  "Connections are rejected": tlsJudges,
  "There is no leader": [...leaderJudges, proxy, loginNeedsQuorum],
  "There is no space": spaceJudges,
  "Requests are slow, or leaders change": slowJudges,
  "etcd is healthy, but its client is not": clientsJudges,
  "Members answer, but cannot be trusted": answerJudges,
  "quorate cannot ask the members": [...accessJudges, loginSlow, rootPassword, strayEndpoint],
  "The data is not the member's own": dataJudges,
  "The data would not outlive its container": [dataOnNoVolume],
  "A StatefulSet lacks pods": statefulSetJudges,
  "A node of kubeadm": [...nodeMemberJudges, ...podJudges],
};

export const everyJudge: readonly Judge[] = Object.values(judgesBySymptom).flat();

export const judgeNamed = (id: string): Judge | undefined => everyJudge.find((judge) => judge.id === id);

export const isOfNode = ({ id }: Pick<Judge, "id">): boolean => judgeNamed(id)?.isOfNode === true;
