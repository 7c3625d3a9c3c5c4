import { byHand, command } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ServiceEvidence } from "../../evidence/installation-evidence.ts";
import { dataDirOf } from "../../site-of.ts";
import type { Ended, Ending, Reason } from "./ending.ts";

const isIn = (folder: string, path: string): boolean => path === folder || path.startsWith(`${folder}/`);

export const permissionDenied: Ending = {
  id: "permission-denied",
  texts: ["permission denied"],
  cause: "the user that runs etcd may not open a file, often because root has made it",
  remedy: "give the file to that user",
  explain: (ended) => {
    const { member, event, start } = ended;
    const path = event?.fields["path"] ?? "";
    const known = member.service && deniedTo(member.service, path, start);
    const clause = known?.clause ?? `its user has no permission for ${path}`;
    return {
      clause,
      what: `on ${member.name}, ${known?.clause ?? `etcd has no permission for ${path}`}`,
      remedies: known?.remedies ?? [allow(ended, path), start],
      restoreIsUseless: true,
    };
  },
};

/** The path is the process's, so in a container only its own settings have the directory. */
function allow({ member, event }: Ended, path: string): Remedy {
  const directories = [member.settings?.["data-dir"], member.settings?.["wal-dir"], dataDirOf(member)];
  const directory = directories
    .map((one) => one?.replace(/(?<=.)\/+$/, ""))
    .find((one) => one !== undefined && one !== "" && isIn(one, path));
  if (directory === undefined) return byHand`make the user that runs etcd able to open it`;
  const isMissing = path === directory && event?.text.includes("mkdir") === true;
  return { kind: "own-data", member: member.name, directory, ...(isMissing && { isMissing }) };
}

/** @param path file or folder that the service user may not read or write */
export function deniedTo(service: ServiceEvidence, path: string, start: Remedy): Pick<Reason, "clause" | "remedies"> {
  const { user, group } = service;
  const folder = service.folders.find((one) => isIn(one, path));
  return {
    clause: `the user ${user} has no permission for ${path}`,
    remedies: [
      folder === undefined
        ? byHand`give ${user} access to it`
        : byHand`on its host, as root, run ${command("chown", "-R", `${user}:${group}`, folder)}`,
      start,
    ],
  };
}
