/** Certificates that etcd has made itself, with --auto-tls. It makes new ones only at a start that finds none. */
import { command } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { isInContainer, isInPod } from "../signs.ts";
import type { Site, SiteMember } from "../site.ts";
import { say } from "../words.ts";
import { absoluteDataDir, stampOf } from "./data.ts";

/** A running etcd reads the files at each handshake, so its restart follows at once. */
export function replaceSelfMade(members: readonly SiteMember[], site: Site): Remedy[] {
  const inTurn = members.flatMap((member): Remedy[] => [
    setFixturesAside(member, site),
    { kind: "restart", members: [member.name] },
    say`wait until ${member.name} serves again`,
  ]);
  return [...inTurn, say`give the new fixtures/client/cert.pem to each client that trusts the old one`];
}

function setFixturesAside(member: SiteMember, site: Site): Remedy {
  const directory = absoluteDataDir(member);
  const kept = `fixtures.${stampOf(site)}`;
  if (directory === undefined) return say`in the data directory of ${member.name}, rename fixtures to ${kept}`;
  if (isInPod(member) || isInContainer(member))
    return say`on the volume of ${member.name}, rename ${directory}/fixtures to ${kept}`;
  return say`on the host of ${member.name}, run ${command("mv", `${directory}/fixtures`, `${directory}/${kept}`)}`;
}
