/** What keeps a restore from replacing what is there. */
import { adviceWord, byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { factsAbout } from "../../observe/facts.ts";
import { isOccupied } from "../../observe/leftovers.ts";
import { reachableHost } from "../../observe/observation.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { membersAt, restorationOf } from "../restoration.ts";
import { missingDisk } from "../../observe/marked-disks.ts";
import { deniedHosts } from "./reach.ts";

/** Only this cluster's data is moved aside without being named, and no other cluster's etcd is stopped. */
export const otherDataHazards: HazardCheck = ({ request, observation, facts, moveAside }) => {
  const { own, snapshot } = restorationOf(request);
  return membersAt(request, facts, undefined).flatMap((member): Problem[] => {
    const { name, paths } = member;
    const host = reachableHost(observation, name);
    if (host === undefined || snapshot === undefined) return [];
    const { data } = host;
    const { process } = factsAbout(facts, member);
    const isOther =
      data.kind === "member" ? !own.includes(data.clusterId) : own.every((id) => isOccupied(member, host, id, true));
    const message = `${paths.data} or ${paths.unit} on ${name} belongs neither to this cluster nor to that of the backup`;
    if (isOther && process === "up")
      return [
        refuse("E_FOREIGN_ETCD", name, message, "check the host in the cluster file; if it is right, stop that etcd"),
      ];
    if (moveAside.includes(name)) return [];
    const flag = `add --move-aside ${adviceWord(name)}`;
    if (isOther) return [refuse("E_DATA_FOREIGN", name, message, `check what it is; to replace it, ${flag}`)];
    // A disk that is mounted later would hide the restored data, and bring the old member back.
    const before = missingDisk(member, host);
    if (data.kind === "member" || before === undefined) return [];
    const unmounted = `the data of ${name} was on a disk at ${before}, which is not mounted`;
    return [refuse("E_DATA_LOST", name, unmounted, `mount a disk there; to restore without one, ${flag}`)];
  });
};

/** Old members that quorate cannot stop would serve clients beside the new cluster. */
export const oldClusterHazards: HazardCheck = (context) => {
  const { spec, request, facts } = context;
  const { lost, isChecked } = restorationOf(request);
  if (isChecked) return [];
  const denied = deniedHosts(context);
  const serving = Object.entries(facts.members).flatMap(([name, { serving, process, listedPeerUrl }]): Problem[] => {
    if (serving === "yes" && process !== "up" && !denied.includes(name))
      return [refuse("E_OLD_MEMBER", name, `${name} serves clients, and quorate cannot stop it`)];
    if (spec.tls === undefined || !listedPeerUrl.startsWith("http://")) return [];
    return [
      refuse(
        "E_TLS_SWITCH",
        name,
        `${name} runs without TLS, unlike the file`,
        adviceFor(spec, byHand`run ${quorate("stop")} first`),
      ),
    ];
  });
  const next =
    "keep that host off the network until you have disabled its etcd, for example from its console: that etcd would answer clients with the old data";
  const gone = lost.map((name) =>
    refuse("E_OLD_MEMBER", name, `the host of ${name} cannot be reached, and keeps the old cluster's data`, next),
  );
  return [...serving, ...gone.map((problem): Problem => ({ ...problem, severity: "warn" }))];
};
