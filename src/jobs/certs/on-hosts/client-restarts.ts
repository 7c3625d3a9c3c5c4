/** What makes the clients load their renewed certificates. A running kube-apiserver needs nothing. Pure. */
import { adviceWord } from "../../../base/errors/advice.js";
import { programs } from "./clients.js";
import { fileAt, recentRenewalOf, type Leaf } from "./leaves.js";
import type { ClientRestart } from "./report.js";
import type { HostSurvey } from "./survey.js";

/** A plain restart also restarts the units that require this one, such as Docker with all its containers. */
const restartAlone = (unit: string): string => `systemctl restart --job-mode=ignore-requirements ${adviceWord(unit)}`;

/**
 * A file that was renewed within a day counts too, since that run may have been killed before it named the restart.
 * @param leaves those in use on the hosts that were chosen
 */
export function clientRestarts(leaves: readonly Leaf[], renewed: readonly Leaf[], now: number): ClientRestart[] {
  return leaves.flatMap((leaf) => {
    const { host, file } = leaf;
    const mayBeDone = !renewed.includes(leaf);
    if (mayBeDone && recentRenewalOf(leaf, now) === undefined) return [];
    const loaded = host.clients.filter(
      ({ use, cert, isRunning }) => use === "flannel" && isRunning === true && fileAt(host, cert)?.real === file.real,
    );
    return loaded.map(({ use, unit }) => {
      // A process that somebody has started by hand may be in the control group of another service, such as sshd's.
      const isOwnUnit = unit !== undefined && host.clients.some((one) => one.unit === unit && one.isRunning !== true);
      return { host: host.name, program: programs[use], ...(isOwnUnit && { command: restartAlone(unit) }), mayBeDone };
    });
  });
}

/** @returns a sentence for each client that systemd has given up */
export const failedClients = ({ name, clients }: HostSurvey): string[] =>
  clients.flatMap(({ use, unit, hasFailed }) => {
    if (hasFailed !== true || unit === undefined) return [];
    const [client, command] =
      use === "flannel"
        ? ["flanneld", restartAlone(unit)]
        : ["The API server", `systemctl restart ${adviceWord(unit)}`];
    return [`${client} on ${name} has failed. Once etcd serves, run \`${command}\` there.`];
  });
