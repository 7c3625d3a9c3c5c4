/**
 * kubelet starts a member again that has lost its data, and it may found an empty cluster of one, even with the ID of
 * the real one. A backup looks at no data folder, so it distrusts every member that lists only itself.
 */
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import { isKubeadm } from "../../cluster-file/kubeadm.js";
import { NoSoundSource, type Answers, type PassedOver, type Source } from "./source.js";

const canBeLone = (connection: Connection): boolean =>
  isKubeadm(specBehind(connection) ?? connection) && connection.members.length > 1;

const isLone = ({ listed }: Source): boolean => listed.length === 1;

const message = "lists only itself, as a member does that was started without its data";

/** The answers in which such members are passed over, if a member answers that knows others. */
export function withoutLoneMembers(connection: Connection, answers: Answers): Answers {
  const answering = [...answers.serving, ...answers.isolated];
  if (!canBeLone(connection) || answering.every(isLone)) return answers;
  const lone = answering.filter(isLone).map(({ name }): PassedOver => ({ member: name, reason: "cut-off", message }));
  return {
    serving: answers.serving.filter((one) => !isLone(one)),
    isolated: answers.isolated.filter((one) => !isLone(one)),
    silent: [...answers.silent, ...lone],
  };
}

/** The only member that answers lists only itself. */
export class OnlyLoneMember extends NoSoundSource {}

/** @param answers of `withoutLoneMembers` @throws OnlyLoneMember */
export function demandNotLone(connection: Connection, { serving, isolated, silent }: Answers): void {
  const [only, ...others] = [...serving, ...isolated];
  if (!canBeLone(connection) || only === undefined || others.length > 0 || !isLone(only)) return;
  const why = `of the ${connection.members.length} members in the cluster file only ${only.name} answers, and it ${message}`;
  throw new OnlyLoneMember("E_SNAPSHOT", why, silent);
}
