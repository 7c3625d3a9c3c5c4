/** The only list of judges, by the symptom that leads to them. */
import { clientsJudges } from "./clients/judges.ts";
import { endingJudges } from "./ending/judges.ts";
import type { Judge } from "../finding.ts";
import { leaderJudges } from "./leader/judges.ts";
import { proxy } from "./leader/proxy.ts";
import { nodeMemberJudges } from "./nodes/members.ts";
import { podJudges } from "./nodes/pods.ts";
import { accessJudges, noAnswer } from "./of-access.ts";
import { answerJudges } from "./of-answers.ts";
import { hostJudges } from "./of-hosts.ts";
import { outlivedErrors } from "./outlived-errors.ts";
import { systemError } from "./peers/system-error.ts";
import { setupJudges } from "./setup/judges.ts";
import { rootPassword } from "./setup/root-password.ts";
import { settingsMistaken } from "./setup/settings-mistaken.ts";
import { slowJudges } from "./slow/judges.ts";
import { spaceJudges } from "./space/judges.ts";
import { loginNeedsQuorum, loginSlow } from "./stalled-login.ts";
import { statefulSetJudges } from "./stateful-set.ts";
import { strayEndpoint } from "./stray-endpoints.ts";
import { tlsJudges } from "./tls/judges.ts";
import { dataJudges } from "./whose-data.ts";
import { dataOnNoVolume } from "./no-volume.ts";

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
