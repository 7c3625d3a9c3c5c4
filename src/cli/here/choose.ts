/** The cluster of this machine, for a command line that names none, or names it with `--here`. */
import { existsSync } from "node:fs";
import { QuorateError } from "../../base/errors/errors.ts";
import { byHand, withoutCluster } from "../../base/errors/advice.ts";
import { atUsualPort, clustersHere, offerOf, type Choice, type Search } from "../../jobs/connect/here/here.ts";
import type { Session } from "../session.ts";
import { several } from "./several.ts";

/** A run searches once, whichever of its sessions asks. */
const searches = new WeakMap<Session["terminal"], Promise<Search>>();

/** With `--here`, only for that one. @throws QuorateError E_USAGE, E_ADOPT_NONE, E_ADOPT_SEVERAL */
export function searchHere({ access: { here }, terminal }: Session): Promise<Search> {
  if (terminal.findsHere !== true)
    throw new QuorateError("E_USAGE", "QUORATE_FIND=off keeps quorate from looking for etcd on this machine", {
      next: "unset it, or name the cluster in another way",
    });
  const found = searches.get(terminal) ?? clustersHere(terminal.env, here);
  searches.set(terminal, found);
  return found;
}

/** @throws QuorateError E_NO_FILE when there is none; E_ADOPT_SEVERAL when there are several; as `searchHere` */
export async function chooseHere(session: Session): Promise<Choice> {
  const { choices, unread, passedOver } = await searchHere(session);
  if (choices.length > 1) throw several(choices.map(offerOf));
  if (choices[0] !== undefined) return choices[0];
  const choice = await atUsualPort();
  if (choice === undefined) throw none(session.file, unread.concat(passedOver ?? []));
  return { ...choice, notes: unread };
}

function none(file: string, unread: readonly string[]): QuorateError {
  const isRoot = process.getuid?.() === 0;
  const mayHide = !isRoot && ["/etc/kubernetes", "/var/lib/rancher"].some((path) => existsSync(path));
  const ways = "name a running etcd with --endpoints, pods with --kube, or a cluster file with --file";
  return new QuorateError("E_NO_FILE", `there is no file ${file}, and no etcd was found on this machine`, {
    where: file,
    found: unread.length === 0 ? undefined : unread.join("; "),
    remedies: [
      mayHide
        ? byHand`only root can read the files of Kubernetes here, so try sudo; or ${ways}`
        : byHand`${ways}; ${withoutCluster("init")} writes one`,
    ],
  });
}
