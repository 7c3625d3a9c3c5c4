/** What keeps quorate from stopping and starting the static pods of a node. */
import { basename } from "node:path";
import type { Reachable } from "../../../adapters/host/host.ts";
import type { NodeFact } from "../../../adapters/host/node.ts";
import {
  adviceWord,
  byHand,
  command,
  joined,
  quorate,
  repeating,
  withBlank,
  withFile,
  withoutCluster,
} from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import { remediesOf, withAdvice } from "../../../base/errors/advised.ts";
import { tidy, type MemberSpec, type Spec } from "../../../cluster-file/spec.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { ways } from "../../../platforms/kubeadm/ways.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { factsAbout } from "../../observe/facts.ts";
import { hasIdsOfSettings, isFounder, mayBeFoundedAnew, replacedData } from "../../observe/founded-anew.ts";
import { reachableHost } from "../../observe/observation.ts";
import { dataInContainerStep, manifestCopies, moveOneAtATime } from "../../observe/static-pod.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { dataHazards } from "../hazards/data.ts";
import { removedHazards } from "../hazards/membership.ts";
import { reachHazards } from "../hazards/reach.ts";
import { otherDataHazards } from "../hazards/restore-old.ts";
import { refuse, type Problem } from "../plan.ts";
import { isGivenUp } from "../rules/remove-members.ts";
import { staleMember } from "../in-place/unmet-goals.ts";
import { startOf } from "../../observe/member-start.ts";

interface Node {
  readonly member: MemberSpec;
  readonly host: Reachable;
  readonly node: NodeFact;
}

const nodesIn = ({ spec, observation }: HazardContext): Node[] =>
  spec.members.flatMap((member) => {
    const host = reachableHost(observation, member.name);
    return host?.node === undefined ? [] : [{ member, host, node: host.node }];
  });

/** Preconditions of every goal that changes a node. */
export const manifestHazards: HazardCheck = (context) =>
  nodesIn(context).flatMap((node) => [
    ...rootProblems(node),
    ...copyProblems(context.spec, node),
    ...dataPathProblems(context.spec, node),
  ]);

const rootProblems = ({ member: { name }, host }: Node): Problem[] =>
  host.root ? [] : [refuse("E_NOT_ROOT", name, `commands on ${name} do not run as root`)];

/** kubelet would go on running the pod from the copy. */
const copyProblems = (spec: Spec, { member, host, node }: Node): Problem[] =>
  [...manifestCopies(member.paths.unit, host.texts[member.paths.unit], host.staticPods), ...node.manifestCopies].map(
    (copy) => secondManifest(member.name, copy, spec),
  );

/** @param spec absent before the cluster is adopted */
export function secondManifest(member: string, copy: string, spec?: Spec): Problem {
  const message = `${copy} on ${member} describes a pod a second time: kubelet reads every file in that directory, and either may win`;
  const move = command("mv", copy, `/root/${basename(copy)}`);
  const remedy = repeating`run ${move} there; ${moveOneAtATime}. Then run the same command again; ${quorate("doctor")} and ${quorate("backup")} work meanwhile`;
  return refuse("E_STATIC_POD", member, message, spec === undefined ? generally(remedy) : adviceFor(spec, remedy));
}

function dataPathProblems(spec: Spec, { member, host }: Node): Problem[] {
  const { name, paths } = member;
  const start = startOf(member, host);
  const inside = start?.dataInContainer;
  if (inside !== undefined) {
    const message = `the manifest of ${name} has its data in ${inside}, inside the container and on no volume of the node`;
    return [refuse("E_DATA_ELSEWHERE", name, message, adviceFor(spec, dataInContainerStep(paths)))];
  }
  const written = start?.flags["data-dir"]?.value;
  if (written === undefined) return [];
  const { real = paths.data } = host.disks[paths.data] ?? {};
  if (tidy(written) === paths.data || (host.stats[paths.data] !== undefined && tidy(written) === real)) return [];
  const message = `the data of ${name} is to be in ${paths.data}, and its manifest has it in ${written}`;
  return [refuse("E_DATA_ELSEWHERE", name, message, "correct `paths.data` in the cluster file, or the manifest")];
}

/** @param isNeeded whether the goal starts or stops this member's pod */
export const kubeletHazards =
  (isNeeded: (context: HazardContext, member: MemberSpec) => boolean): HazardCheck =>
  (context) =>
    nodesIn(context)
      .filter(({ member }) => isNeeded(context, member))
      .flatMap(({ member: { name, paths }, node }): Problem[] => {
        if (node.manifest === "absent") {
          const advice = adviceFor(
            context.spec,
            byHand`put it back if it was moved. If the node was reset, run ${quorate("up", "--remove", name)}, and then \`kubeadm join --control-plane\` there`,
          );
          return [refuse("E_STATIC_POD", name, `there is no ${paths.unit} on ${name}`, advice)];
        }
        if (node.hasKubelet) return [];
        const start = repeating`run \`systemctl start kubelet\` there, and the same command again; \`journalctl -u kubelet\` shows why it exits`;
        return [
          refuse("E_STATIC_POD", name, `kubelet does not run on ${name}, so nothing starts its pod`, generally(start)),
        ];
      });

/** quorate repairs a cluster of kubeadm, and never founds one. */
export const formedHazards: HazardCheck = ({ facts, observation }) =>
  facts.formed !== "no" || Object.values(observation.hosts).some(({ reach }) => reach !== "reachable")
    ? []
    : [
        refuse(
          "E_KUBEADM",
          undefined,
          "no member serves, and neither a node nor this machine has a record of the cluster",
          generally(
            byHand`run ${withBlank(withoutCluster("adopt", "HOST"))} for a cluster that exists, or \`kubeadm init\` for a new one`,
          ),
        ),
      ];

/** A node that the operator has given up does not make the run a partial success. */
export const nodeReachHazards: HazardCheck = (context) =>
  reachHazards(context).map((problem): Problem => {
    const name = problem.member ?? "";
    if (context.request.remove.includes(name)) return { ...problem, severity: "warn" };
    if (problem.severity === "refuse" || context.facts.members[name]?.listedPeerUrl === "") return problem;
    const stale = byHand`if the node is gone for good, ${quorate("up", "--remove", name)} removes its stale member, so that \`kubeadm join\` works again`;
    const bringBack = remediesOf(problem) ?? [byHand`bring it back`];
    return { ...problem, ...adviceFor(context.spec, ...bringBack, withFile(joined("; ", stale))) };
  });

/** `--remove` may name a member of the file too, since its node usually joins again under the same name. */
export const staleHazards: HazardCheck = (context) => {
  const { spec, request, facts } = context;
  const inFile = spec.members.filter(({ name }) => request.remove.includes(name));
  const others = request.remove.filter((name) => !inFile.some((member) => member.name === name));
  const serving = Object.entries(facts.members).filter(
    ([name, { serving: serves, membership }]) =>
      serves === "yes" && (request.remove.includes(name) || membership === "former"),
  );
  const reset = nodesIn(context).filter(({ member, node }) => {
    const { listedPeerUrl, serving: serves } = factsAbout(facts, member);
    return node.manifest === "absent" && listedPeerUrl !== "" && serves !== "yes" && !inFile.includes(member);
  });
  return [
    ...removedHazards({ ...context, request: { ...request, remove: others } }),
    ...serving.map(([name]) =>
      refuse("E_KUBEADM", name, `${name} serves, so quorate does not remove it`, adviceFor(spec, ways.nodes)),
    ),
    ...reset.map(({ member }) => staleMember(spec, member)),
  ];
};

/** The usual checks of data, for the places that are to run a member. */
export const nodeDataHazards: HazardCheck = (context) => {
  const { request, observation, facts } = context;
  const staying = context.spec.members.filter(({ name }) => {
    const host = reachableHost(observation, name);
    return host !== undefined && host.node?.manifest !== "absent" && !request.remove.includes(name);
  });
  return staying.flatMap((member): Problem[] => {
    const endpoint = observation.etcd[member.name];
    if (isGivenUp(request, member.name) && factsAbout(facts, member).data === "foreign") return [];
    if (endpoint?.state === "silent" && isFounder(endpoint))
      return [
        refuse(
          "E_DATA_LOST",
          member.name,
          `${member.name}: ${endpoint.why}`,
          adviceFor(context.spec, byHand`run ${quorate("recover")}`),
        ),
      ];
    const problems = dataHazards(context).filter((problem) => problem.member === member.name);
    // What kubelet leaves when it starts a member without data looks foreign.
    const isLost = factsAbout(facts, member).listed === "started" && factsAbout(facts, member).data === "foreign";
    const advice = adviceFor(
      context.spec,
      byHand`${quorate("recover")} shows what is left of its data, and repairs it`,
    );
    return problems.map((problem) => (isLost ? { ...problem, severity: "refuse", ...advice } : problem));
  });
};

/** What a member has founded after the loss of its data is replaced like the cluster's own data, and kept. */
export const replacedDataHazards: HazardCheck = (context) => {
  const { spec, observation, moveAside } = context;
  const founders = spec.members.filter((member) => {
    const endpoint = observation.etcd[member.name];
    const hasFirstIds = hasIdsOfSettings(spec, observation, member, "");
    if (endpoint?.state !== "serving")
      return isFounder(endpoint) || hasFirstIds || mayBeFoundedAnew(spec, observation, member);
    // New hosts without bootstrap settings each begin alone, and then no list has them all.
    const isNew = hasFirstIds || (wasFound(spec) && endpoint.listing?.members.length === 1);
    return (isNew && endpoint.status.revision <= 1n) || replacedData(spec, observation, member.name) !== undefined;
  });
  const allowed = [...moveAside, ...founders.map(({ name }) => name)];
  return otherDataHazards(context).flatMap((problem): Problem[] => {
    const name = problem.member ?? "";
    if (problem.code === "E_DATA_LOST") return [problem];
    if (allowed.includes(name)) return [];
    const place = wasFound(spec) ? "that you have named the right host" : "the node in the cluster file";
    const next = `check ${place}; to replace its data, add --move-aside ${adviceWord(name)}`;
    return [{ ...withAdvice(problem, { next }), code: "E_DATA_FOREIGN" }];
  });
};

/** Without an answer, "the member is back" says less than usual. */
export const apiServerHazards: HazardCheck = (context) =>
  nodesIn(context).flatMap(({ member: { name }, node: { apiServer, controlPlane } }): Problem[] => {
    if (controlPlane.length === 0 || apiServer.ready !== "unknown") return [];
    const message = `quorate cannot wait for the API server of ${name}: ${apiServer.why}`;
    const next = "check it with `kubectl get --raw /readyz` afterwards";
    return [{ code: "E_API_SERVER", member: name, message, severity: "warn", next }];
  });
