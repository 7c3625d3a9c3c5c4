/**
 * Bitnami's image, in its chart or as a container. Its start script deletes the data of a member that was removed, and
 * takes only a wholly empty data directory for a new member.
 */
import { onlyIf } from "../../base/errors/advice.ts";
import type { Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import { compose, onVolumesOfService } from "../compose/platform.ts";
import { docker, onVolumes } from "../docker/platform.ts";
import { stampOf } from "../plain/data.ts";
import { leaveCluster } from "../plain/members.ts";
import type { Platform } from "../platform.ts";
import { hasBitnamisImage } from "../signs.ts";
import { memberAt, type Site, type SiteMember } from "../site.ts";
import { etcdctlIn, statefulSet } from "../statefulset/platform.ts";
import { contextOf, holdPods, kubectl, namespaceOf, onClaim, podName, setIn, setName } from "../statefulset/pods.ts";
import { swarm } from "../swarm/platform.ts";
import { joinedWord, known, line, say } from "../words.ts";

const hasImage = ({ members }: Site): boolean => members.some(hasBitnamisImage);

const setupBegins = "** Starting etcd setup **";
const etcdBegins = "** Starting etcd **";

/** The script hides the log of the etcd with which it tries the data, and waits for ever if that one panics. */
function isInStartScript(lines: readonly string[]): boolean {
  const last = lines.findLast((text) => text.includes(setupBegins) || text.includes(etcdBegins));
  return last?.includes(setupBegins) === true;
}

export const bitnamiChart: Platform = {
  ...statefulSet,
  id: "bitnami-chart",
  name: "a StatefulSet with Bitnami's image",
  deletesOtherData: true,
  isInStartScript,
  recognizes: (site) => hasImage(site) && statefulSet.recognizes(site),
  translate: (remedy, site) => inChart(remedy, site) ?? statefulSet.translate(remedy, site),
};

const runnerOf = (site: Site): Platform => [swarm, compose].find((one) => one.recognizes(site)) ?? docker;

export const bitnamiContainer: Platform = {
  id: "bitnami-container",
  name: "Bitnami's container",
  deletesOtherData: true,
  isInStartScript,
  recognizes: (site) => hasImage(site) && runnerOf(site).recognizes(site),
  translate(remedy, site) {
    if (remedy.kind === "replace-member") return dataFirst(remedy, site);
    if (remedy.kind !== "set-data-aside" && remedy.kind !== "copy-data") return runnerOf(site).translate(remedy, site);
    const member = memberAt(site, remedy.member);
    const args = onWholeDirectory(remedy.kind, member, site);
    if (runnerOf(site) === compose) return [onVolumesOfService(member, site, ...args)];
    return [say`for ${member.name}, run ${onVolumes(member, site, ...args)}`];
  },
  etcdctl: (command, site) => runnerOf(site).etcdctl?.(command, site),
};

const volumePath = "/bitnami/etcd";

function onWholeDirectory(kind: "set-data-aside" | "copy-data", { settings }: SiteMember, site: Site): string[] {
  const given = /^\/[\w./-]*[\w-]/.exec(settings?.["data-dir"] ?? "")?.[0];
  const directory = given !== undefined && given === settings?.["data-dir"] ? given : `${volumePath}/data`;
  return [...(kind === "copy-data" ? ["cp", "-a"] : ["mv"]), directory, `${directory}.${stampOf(site)}`];
}

const dataFirst = (remedy: RemedyOf<"replace-member">, site: Site): Remedy[] => [
  { kind: "stop", members: [remedy.member] },
  { kind: "set-data-aside", member: remedy.member },
  ...leaveCluster(remedy, site),
  { kind: "add-member", member: remedy.member },
];

function inChart(remedy: Remedy, site: Site): readonly Remedy[] | undefined {
  switch (remedy.kind) {
    case "replace-member":
      return dataFirst(remedy, site);
    case "set-data-aside":
    case "copy-data": {
      const member = memberAt(site, remedy.member);
      const volume = { claim: joinedWord("data-", podName(member, site)), mountPath: volumePath };
      return [onClaim(member, site, volume, ...onWholeDirectory(remedy.kind, member, site))];
    }
    // The start script adds the member. Before version 11 of the chart, it needs this variable for that.
    case "add-member":
      return [
        holdPods(site),
        say`run ${kubectl(site, "set", "env", setName(site), "ETCD_INITIAL_CLUSTER_STATE=existing")}`,
        { kind: "start", members: [remedy.member] },
      ];
    case "change-settings":
    case "remove-variables":
    case "set-version":
    case "raise-cpu":
    case "raise-memory":
      return [
        ...(statefulSet.translate(remedy, site) ?? []),
        say`make the same change in the chart's values, so that an upgrade keeps it`,
      ];
    case "recover":
      return recover(remedy.survivor, site);
    // The chart takes only a snapshot that has its hash.
    case "restore":
      return remedy.snapshot === undefined ? newRelease(site) : undefined;
    default:
      return undefined;
  }
}

/** The chart sets a root password by default, and a login needs a quorum. quorate reads the claims instead. */
function recover(survivor: string | undefined, site: Site): Remedy[] {
  // Pods that quorate has found, and can repair, do not come here.
  const hasNoClaims = site.members.some(({ origin }) => origin?.isFromRuntime === true);
  if (hasNoClaims)
    return [...saveSnapshot(survivor, site), ...newRelease(site)].map((one) => onlyIf("authentication is off", one));
  const workload = joinedWord(namespaceOf(site), "/", known(setIn(site)?.set, "NAME"));
  return [say`run ${line("quorate", "recover", "--kube", workload, ...contextOf(site))}`];
}

/** Without authentication, a member gives a snapshot without a quorum. */
function saveSnapshot(survivor: string | undefined, site: Site): Remedy[] {
  const member = survivor === undefined ? undefined : memberAt(site, survivor);
  const pod = podName(member, site);
  const file = "/tmp/snapshot.db";
  const save = etcdctlIn(member, site, ["etcdctl", "snapshot", "save", file]);
  return [
    say`save the data of ${survivor ?? "the member with the newest data"} with ${save}`,
    say`fetch it with ${kubectl(site, "cp", joinedWord(pod, ":", file), "snapshot.db")}`,
  ];
}

function newRelease(site: Site): Remedy[] {
  const values = ["enabled=true", "existingClaim=CLAIM", "snapshotFilename=snapshot.db"];
  const set = values.flatMap((value) => ["--set", `startFromSnapshot.${value}`]);
  const release = [{ blank: "NEW_RELEASE" }, { blank: "CHART" }, "-n", namespaceOf(site)];
  return [
    say`copy the snapshot, as snapshot.db, to a new claim that all pods can mount`,
    say`run ${line("helm", "install", ...release, "--values", { blank: "OLD_VALUES" }, ...set)}, with the old root password; these values are only for Bitnami's own chart`,
    say`give the clients the new release's address, and keep the old claims`,
  ];
}
