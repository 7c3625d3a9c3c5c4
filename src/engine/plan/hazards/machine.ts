import { adviceFor, platformKeeps } from "../../../platforms/of-cluster.ts";
import { reachableHost, type Observation } from "../../observe/observation.ts";
import { dataFolders, trustRoot } from "../../observe/question.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";
import { refusalOf } from "../../../base/versions/hazards.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";
import { isLocalCluster } from "../../../cluster-file/local-cluster.ts";
import type { MemberNeeds } from "./needs.ts";

const supportedArchs = ["amd64", "arm64", "ppc64le", "s390x"];
const littleMemory = 512 * 2 ** 20;
/** Milliseconds beyond which leases and logs are hard to interpret. Certificates are back-dated by more. */
const clockTolerance = 3_000;

/** Hosts that are not what the cluster file takes them for. */
export const machineHazards: HazardCheck = ({ spec, observation, facts }) => [
  ...spec.members
    .filter(({ name }) => facts.members[name]?.process !== "up")
    .flatMap((member) => untrustedLinks(spec, observation, member)),
  ...sameMachine(spec, observation),
  ...(facts.formed === "no" ? [] : spec.members.flatMap(({ name }) => clockProblems(observation, name, "warn"))),
];

/** Links that only root can have made are followed by the host adapter, and do not appear as links here. */
function untrustedLinks(spec: Spec, observation: Observation, member: MemberSpec): Problem[] {
  const { stats = {} } = reachableHost(observation, member.name) ?? {};
  const { binaries, state } = member.paths;
  return [...dataFolders(member), trustRoot(spec, member), binaries, state].flatMap((path) => {
    const { kind, target = "another directory" } = stats[path] ?? {};
    return kind === "link"
      ? [refuse("E_HOST_LINK", member.name, `${path} on ${member.name} is a link to ${target}`)]
      : [];
  });
}

/** A version that a plan would install, and that is refused. */
export const releaseHazards = ({ spec }: HazardContext, { stages }: Plan): Problem[] =>
  stages
    .flatMap(({ steps }) => steps)
    .flatMap((step): Problem[] => {
      const { text, source, next, remedy } = (step.kind === "install-release" && refusalOf(step.version)) || {};
      const message = `a refused version would be installed: ${text} (${source})`;
      return text ? [refuse("E_RELEASE_REFUSED", step.member, message, remedy ? adviceFor(spec, remedy) : next)] : [];
    });

/** For steps that need the machine to run quorate's unit. What the owner starts has run there before. */
export function machineProblems({ spec, observation, facts }: HazardContext, { member, host }: MemberNeeds): Problem[] {
  const { name, paths } = member;
  const { process, adopted } = facts.members[name] ?? {};
  // A process that quorate has started shows that its machine is suitable.
  if (platformKeeps(spec, "settings") || (process === "up" && adopted === undefined)) return [];
  const problems: Problem[] = [];
  const report = (code: Problem["code"], message: string, severity: Problem["severity"] = "refuse"): void => {
    problems.push({ code, member: name, message, severity });
  };
  if (!supportedArchs.includes(host.arch)) report("E_ARCH", `${name} is a ${host.arch} machine`);
  for (const { code, message } of supervisorOf(spec).unmetNeeds(member, host)) report(code, message);
  if (spec.tls?.keysOn === "host" && !host.openssl) report("E_NO_OPENSSL", `${name} has no openssl`);
  if (host.memoryTotal < littleMemory && process !== "up")
    report("E_MEMORY", `${name} has ${Math.round(host.memoryTotal / 2 ** 20)} MiB of memory`, "warn");
  if (host.disks[paths.binaries]?.noExec === true)
    report("E_NOEXEC", `the disk of ${paths.binaries} on ${name} is mounted noexec`);
  // Only a new cluster is refused for a clock: an existing one must remain repairable.
  return facts.formed === "no" ? [...problems, ...clockProblems(observation, name, "refuse")] : problems;
}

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

function clockProblems(observation: Observation, name: string, severity: Problem["severity"]): Problem[] {
  const host = reachableHost(observation, name);
  if (host === undefined) return [];
  const { clockSkew: skew } = host;
  if (skew === undefined) {
    const unknown = `the clock of ${name} could not be compared with this machine's`;
    return [{ code: "E_CLOCK_SKEW", member: name, message: unknown, severity: "warn" }];
  }
  if (Math.abs(skew) <= clockTolerance) return [];
  const message = `the clock of ${name} is ${Math.abs(skew / 1000).toFixed(1)} s ${Math.sign(skew) === 1 ? "ahead of" : "behind"} this machine's`;
  return [{ code: "E_CLOCK_SKEW", member: name, message, severity }];
}
