/** What people try first in an outage, such as a restart, where it can destroy the only copy of the data. Pure. */
import { namesText } from "../../base/errors/advice.ts";
import { isInPod } from "../../platforms/signs.ts";
import { quorumOf } from "../observe/quorum.ts";
import type { Caution } from "./diagnosis.ts";
import type { ClusterEvidence } from "./evidence/cluster-evidence.ts";
import { installedOf, namesIn } from "./judges/of-observed.ts";
import { mayHaveOwnWrites } from "./loss.ts";
import { statesIn, wreckIn, type Seated } from "./members/wreck-in-evidence.ts";
import { platformOf, siteOf } from "./site-of.ts";
import type { UnsafeData } from "../../cluster-file/unsafe-data.ts";

export const cautionsIn = (evidence: ClusterEvidence): Caution[] =>
  [scriptDeletesData, scriptRestoresSnapshot, dataInContainer, dataInMemory].flatMap((check) => check(evidence) ?? []);

/** A member that was not read counts, since it may be the one that has the data. */
const holdersIn = (evidence: ClusterEvidence): Seated[] => statesIn(evidence).filter(({ state }) => state !== "empty");

function restartOf(names: readonly string[], evidence: ClusterEvidence): string {
  const restart = `restart ${namesText(names)}`;
  if (!siteOf(evidence).members.some(isInPod)) return restart;
  return `${restart} or delete ${names.length === 1 ? "its pod" : "their pods"}`;
}

const onlyCopyOf = (names: readonly string[]): string =>
  names.length === 1 ? "it has the only copy of the data" : "they have the only copies of the data";

function scriptDeletesData(evidence: ClusterEvidence): Caution | undefined {
  if (platformOf(evidence).deletesOtherData !== true) return undefined;
  const survivors = survivorsBesideEmptied(evidence);
  const members = survivors.length > 0 ? survivors : outsidersWithWrites(evidence);
  if (members.length === 0) return undefined;
  const stake = survivors.length > 0 ? onlyCopyOf(members) : "the other members may lack some of that data";
  return {
    id: "script-deletes-data",
    members,
    doNot: `${restartOf(members, evidence)} before the repair`,
    why: `${stake}, and the image's start script deletes the data of a member that starts beside another cluster`,
  };
}

/** The script acts only once the others serve, so those without data must be enough for a quorum of their own. */
function survivorsBesideEmptied(evidence: ClusterEvidence): string[] {
  const { members, hasQuorum } = wreckIn(evidence);
  const emptied = members.filter(({ state }) => state === "empty");
  // A pod that is missing may return without its data too.
  const missing = members.filter(({ state }) => state === "unreached");
  const voters = members.filter(({ seat }) => seat === "voter");
  if (hasQuorum || emptied.length === 0 || emptied.length + missing.length < quorumOf(voters.length)) return [];
  const reached = members.filter((member) => !emptied.includes(member) && !missing.includes(member));
  return namesIn(reached.length > 0 ? reached : missing);
}

/** Logs alone do not tell which cluster is the right one, so there every member that has a cluster ID counts. */
function outsidersWithWrites(evidence: ClusterEvidence): string[] {
  const holders = holdersIn(evidence);
  const known = holders.filter(({ seen }) => seen.clusterId !== undefined);
  const areOfSeveralClusters = new Set(known.map(({ seen }) => seen.clusterId)).size > 1;
  const outsiders = holders.filter(({ state }) => state === "other-history");
  if (outsiders.length === 0) return areOfSeveralClusters ? namesIn(known) : [];
  return namesIn(outsiders.filter(({ seen }) => areOfSeveralClusters || mayHaveOwnWrites(seen.name, evidence)));
}

/** The script counts only the other members, so it also acts when the one that restarts has completed the quorum. */
function scriptRestoresSnapshot(evidence: ClusterEvidence): Caution | undefined {
  const { restoresAtStart: variable } = evidence;
  const voters = statesIn(evidence).filter(({ seat }) => seat === "voter");
  const serving = voters.filter(({ state }) => state === "serving");
  const members = namesIn(holdersIn(evidence));
  const isSafe = serving.length === voters.length || serving.length > quorumOf(voters.length);
  if (variable === undefined || voters.length < 2 || isSafe || members.length === 0) return undefined;
  return {
    id: "script-restores-snapshot",
    members,
    doNot: `${restartOf(members, evidence)} while ${variable} is on`,
    why: "a member that starts while the others have no quorum replaces its data by the chart's last snapshot",
  };
}

function dataInContainer(evidence: ClusterEvidence): Caution | undefined {
  const endOf = ({ seen }: Seated): UnsafeData["isLostAt"] | undefined =>
    installedOf(seen)?.node?.dataInContainer === undefined ? seen.unsafeData?.isLostAt : "stop";
  const members = ifAllHolders(evidence, (holder) => endOf(holder) !== undefined);
  if (members === undefined) return undefined;
  const outlivesStop = holdersIn(evidence).every((holder) => endOf(holder) === "removal");
  return {
    id: "data-in-container",
    members,
    doNot: `${outlivesStop ? removalOf(members, evidence) : restartOf(members, evidence)} before the data is saved`,
    why: `${onlyCopyOf(members)}, which is on no volume`,
  };
}

function removalOf(names: readonly string[], evidence: ClusterEvidence): string {
  const plural = names.length === 1 ? "" : "s";
  const removal = siteOf(evidence).members.some(isInPod) ? "delete the pod" : "remove or replace the container";
  return `${removal}${plural} of ${namesText(names)}`;
}

function dataInMemory(evidence: ClusterEvidence): Caution | undefined {
  const members = ifAllHolders(
    evidence,
    ({ seen: { host } }) => host?.state === "reached" && ["tmpfs", "ramfs"].includes(host.disk?.fileSystem ?? ""),
  );
  if (members === undefined) return undefined;
  return {
    id: "data-in-memory",
    members,
    doNot: `reboot the ${members.length === 1 ? "host" : "hosts"} of ${namesText(members)} before the data is saved`,
    why: `${onlyCopyOf(members)}, on a file system in memory`,
  };
}

/** @returns the members that have data, unless one of them keeps it safe or may do so */
function ifAllHolders(evidence: ClusterEvidence, isAtRisk: (holder: Seated) => boolean): string[] | undefined {
  const holders = holdersIn(evidence);
  return holders.length > 0 && holders.every(isAtRisk) ? namesIn(holders) : undefined;
}
