import { adviceWord } from "../../../../base/errors/advice.js";
import type { ServiceEvidence } from "../../evidence/service-evidence.js";
import type { Ending, Reason } from "./ending.js";
import { dataFolderOf } from "./salvage.js";

const isIn = (folder: string, path: string): boolean => path === folder || path.startsWith(`${folder}/`);

export const permissionDenied: Ending = {
  id: "permission-denied",
  texts: ["permission denied"],
  cause: "the user that runs etcd may not open a file, often because root has made it",
  remedy: "give the file to that user",
  explain: ({ member, event, start }) => {
    const path = event?.fields["path"] ?? "";
    const known = member.service && deniedTo(member.service, path, start);
    const folder = dataFolderOf(member);
    const isData = folder !== undefined && isIn(folder, path);
    const access = isData ? `the owner of everything in ${folder}` : "able to open it";
    const clause = known?.clause ?? `its user has no permission for ${path}`;
    return {
      clause,
      what: `on ${member.name}, ${known?.clause ?? `etcd has no permission for ${path}`}`,
      next: known?.next ?? `make the user that runs etcd ${access}, and ${start}`,
      restoreIsUseless: true,
    };
  },
};

/** @param path file or folder that the service user may not read or write */
export function deniedTo(service: ServiceEvidence, path: string, start: string): Pick<Reason, "clause" | "next"> {
  const { user, group } = service;
  const folder = service.folders.find((one) => isIn(one, path));
  return {
    clause: `the user ${user} has no permission for ${path}`,
    next:
      folder === undefined
        ? `give ${user} access to it, and ${start}`
        : `run on its host, as root: chown -R ${user}:${group} ${adviceWord(folder)}; then ${start}`,
  };
}
