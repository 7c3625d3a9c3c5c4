import { dirname } from "node:path";
import { adviceFor } from "../../../platforms/of-cluster.js";
import type { Reachable } from "../../../adapters/host/host.js";
import { dataRoom } from "../../observe/database.js";
import { reachableHost, type Observation } from "../../observe/observation.js";
import { dataFolders, trustRoot } from "../../observe/question.js";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.js";
import type { HazardCheck, HazardContext } from "../hazards.js";
import { refuse, type Plan, type Problem } from "../plan.js";
import { refusalOf } from "../../../base/versions/hazards.js";
import { supervisorOf } from "../../../adapters/host/places/supervisors.js";
import { isLocalCluster } from "../../../cluster-file/local-cluster.js";

const supportedArchs = ["amd64", "arm64", "ppc64le", "s390x"];
/** Bytes: room for two releases. */
const binariesRoom = 300 * 2 ** 20;
const littleMemory = 512 * 2 ** 20;
/** Milliseconds beyond which leases and logs are hard to interpret. Certificates are back-dated by more. */
const clockTolerance = 3_000;

/** Machines that cannot, or should not, run a member. */
export const machineHazards: HazardCheck = ({ spec, observation, facts }) => {
  const problems = spec.members.flatMap((member) => {
    const host = observation.hosts[member.name];
    // The machine of a running member is suitable, and is not checked again.
    if (host?.reach !== "reachable" || facts.members[member.name]?.process === "up") return [];
    return judgeMachine(spec, member, host);
  });
  return [...problems, ...sameMachine(spec, observation), ...clocks(spec, observation, facts.formed === "no")];
};

/** Problems of what a plan installs: a refused version, or a host that is unfit for an adopted member's restart. */
export const installHazards = ({ spec, observation }: HazardContext, { before, stages }: Plan): Problem[] =>
  spec.members.flatMap((member) => {
    const steps = stages.flatMap((stage) => stage.steps.filter((step) => step.member === member.name));
    const refused = steps.flatMap((step): Problem[] => {
      const { text, source, next, remedy } = (step.kind === "install-release" && refusalOf(step.version)) || {};
      const message = `a refused version would be installed: ${text} (${source})`;
      return text ? [refuse("E_RELEASE_REFUSED", member.name, message, remedy ? adviceFor(spec, remedy) : next)] : [];
    });
    const host = reachableHost(observation, member.name);
    const isFirst = before.members[member.name]?.adopted && steps.some(({ kind }) => kind === "restart-member");
    const unfit = host && isFirst ? judgeMachine(spec, member, host) : [];
    return [...refused, ...unfit.filter(({ code }) => /^E_(NO_SYSTEMD|READ_ONLY|NOEXEC)$/.test(code))];
  });

function judgeMachine(spec: Spec, member: MemberSpec, host: Reachable): Problem[] {
  const problems: Problem[] = [];
  const report = (code: Problem["code"], message: string, severity: Problem["severity"] = "refuse"): void => {
    problems.push({ code, member: member.name, message, severity });
  };
  if (!supportedArchs.includes(host.arch)) report("E_ARCH", `${member.name} is a ${host.arch} machine`);
  for (const { code, message } of supervisorOf(spec).unmetNeeds(member, host)) report(code, message);
  if (spec.tls?.keysOn === "host" && !host.openssl) report("E_NO_OPENSSL", `${member.name} has no openssl`);
  if (host.memoryTotal < littleMemory)
    report("E_MEMORY", `${member.name} has ${Math.round(host.memoryTotal / 2 ** 20)} MiB of memory`, "warn");
  const { binaries, state } = member.paths;
  // Links that only root can have made are followed by the host adapter, and do not appear as links here.
  for (const path of [...dataFolders(member), trustRoot(spec, member), binaries, state])
    if (host.stats[path]?.kind === "link")
      report("E_HOST_LINK", `${path} on ${member.name} is a link to ${host.stats[path].target ?? "another directory"}`);
  for (const [path, { room, runs }] of places(member)) {
    const disk = host.disks[path];
    if (disk === undefined) continue;
    if (disk.readOnly) report("E_READ_ONLY", `the disk of ${path} on ${member.name} is read-only`);
    else if (disk.freeBytes < room)
      report(
        "E_NO_SPACE",
        `${path} on ${member.name} has ${Math.round(disk.freeBytes / 2 ** 20)} MiB free; ${room / 2 ** 20} MiB are needed`,
      );
    if (runs === true && disk.noExec) report("E_NOEXEC", `the disk of ${path} on ${member.name} is mounted noexec`);
  }
  return problems;
}

/** By path: bytes needed, and whether programs are run from there. */
const places = ({ paths }: MemberSpec): ReadonlyMap<string, { readonly room: number; readonly runs?: true }> =>
  new Map([
    [paths.data, { room: dataRoom }],
    [paths.wal ?? paths.data, { room: dataRoom }],
    [paths.binaries, { room: binariesRoom, runs: true }],
    [dirname(paths.unit), { room: 2 ** 20 }],
  ]);

function sameMachine(spec: Spec, observation: Observation): Problem[] {
  if (isLocalCluster(spec)) return [];
  const seenBefore = new Map<string, string>();
  return spec.members.flatMap(({ name }): Problem[] => {
    const { machineId = "" } = reachableHost(observation, name) ?? {};
    if (machineId === "") return [];
    const [imageId = ""] = machineId.split(" ");
    const [other, copy] = [seenBefore.get(machineId), seenBefore.get(imageId)];
    seenBefore.set(machineId, name).set(imageId, name);
    if (other === undefined && copy !== undefined) {
      const message = `${copy} and ${name} have the same /etc/machine-id, as copies of one image do`;
      return [{ code: "E_MACHINE_ID", member: name, message, severity: "warn" }];
    }
    if (other === undefined) return [];
    const message = `${other} and ${name} are the same machine (machine-id ${imageId})`;
    return [{ code: "E_SAME_MACHINE", member: name, message, severity: "refuse" }];
  });
}

/** Only a new cluster is refused: an existing one must remain repairable, so it gets a warning. */
const clocks = (spec: Spec, observation: Observation, isNew: boolean): Problem[] =>
  spec.members.flatMap(({ name }): Problem[] => {
    const host = reachableHost(observation, name);
    if (host === undefined) return [];
    const { clockSkew: skew } = host;
    if (skew === undefined) {
      const unknown = `the clock of ${name} could not be compared with this machine's`;
      return [{ code: "E_CLOCK_SKEW", member: name, message: unknown, severity: "warn" }];
    }
    if (Math.abs(skew) <= clockTolerance) return [];
    const message = `the clock of ${name} is ${Math.abs(skew / 1000).toFixed(1)} s ${Math.sign(skew) === 1 ? "ahead of" : "behind"} this machine's`;
    return [{ code: "E_CLOCK_SKEW", member: name, message, severity: isNew ? "refuse" : "warn" }];
  });
