/** What is wrong with the listed clients, now or after a plan. Plans, `status` and `serve` all ask this. */
import { refused, type Plan, type Problem } from "../plan.ts";
import { byHand, namesText, quorate } from "../../../base/errors/advice.ts";
import type { ErrorCode } from "../../../base/errors/errors.ts";
import { isApiServer } from "../../../cluster-file/clients/listed-client.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { isPaused, noCa, noCredentials } from "../../observe/clients/client-facts.ts";
import { kubeadmConfigMap } from "../../observe/clients/external-etcd.ts";
import type { Facts } from "../../observe/facts.ts";
import { partsOf } from "../../steps/update-client.ts";
import type { ClientProblem } from "./client-problems.ts";
import { updateConfigMap } from "./client-stages.ts";
import { adviceForClient, adviceForFormerUnits, inWords, type ListedFault } from "./client-waits.ts";
import { nextUpdate, type UpdateScope } from "./next-update.ts";
import { isServed, leadsTo, reachOf } from "./reach.ts";
import { clientsIn, seenIn, type ClientScene, type ClientWithFacts } from "./scene.ts";
import { effectOf } from "../../steps/kinds.ts";
import type { RestartClient } from "../../steps/restart-client.ts";
import { requiredFormerMembers, settingsEdits, usesOnlyBalancers } from "./client-edits.ts";
import { prefixProblems } from "./flannel-prefix.ts";
import { isOnlyReady, objectionToUpdate } from "./objections.ts";
import { unansweredFault } from "./unanswered.ts";

export const unfitClients = ({ clients = {} }: Facts, severity: Problem["severity"]): ClientProblem[] =>
  Object.entries(clients).flatMap(([client, { obstacle }]) => {
    if (obstacle === undefined) return [];
    const message = `${client} ${obstacle.text}`;
    return [{ code: "E_CLIENT_UNFIT", member: undefined, client, message, severity, next: obstacle.next }];
  });

export function listedProblems(scene: ClientScene, now: Facts, scope: UpdateScope = "everything"): ClientProblem[] {
  const fit = clientsIn(scene.spec, now).filter(({ own }) => own.obstacle === undefined);
  const problems = fit.flatMap((listed): ClientProblem[] => {
    const { name } = listed.client;
    const fault = faultOf(scene, listed, now, scope);
    if (fault === undefined) return [];
    const advice = inWords(scene, fault.advice ?? adviceForClient(scene, listed, now));
    return [{ ...advice, ...warning(fault.code, name, `${name} ${fault.text}`) }];
  });
  return [...unfitClients(now, "warn"), ...problems, ...configMapProblems(scene, now, scope)];
}

const warning = (code: ErrorCode, client: string, message: string): ClientProblem => ({
  code,
  member: undefined,
  client,
  message,
  severity: "warn",
  limits: true,
});

const outdated = (text: string): ListedFault => ({ code: "E_CLIENT_OUTDATED", text });

function faultOf(scene: ClientScene, listed: ClientWithFacts, now: Facts, scope: UpdateScope): ListedFault | undefined {
  const { client, own } = listed;
  const seen = scene.seen.hosts[client.name];
  if (seen?.state === "unknown") {
    const cache = scope === "restored" && isApiServer(client) ? "; if it still runs, restart it after the restore" : "";
    return { code: "E_CLIENT_UNSEEN", text: `was not checked: ${seen.why}${cache}` };
  }
  if (isPaused(own)) return { code: "E_CLIENT_CUT_OFF", text: "is still stopped for a restore" };
  const cut = own.state === "absent" || scope === "restored" ? undefined : cutOf(scene, listed, now);
  if (cut !== undefined) return { code: "E_CLIENT_CUT_OFF", text: `cannot open a new connection to etcd: ${cut}` };
  const unanswered = unansweredFault(scene, listed, now);
  if (unanswered !== undefined) return unanswered;
  const step = nextUpdate(scene, listed, now, scope);
  if (step !== undefined) {
    const objection = objectionToUpdate(scene, listed, step, now);
    const need = partsOf(step) === "" ? "a restart to load its present files" : `an update of ${partsOf(step)}`;
    return outdated(`needs ${need}${objection === undefined ? "" : `, but ${objection.text}`}`);
  }
  const ofUnit = unitFault(scene, listed, now, scope);
  if (ofUnit !== undefined) return ofUnit;
  if (scene.spec.tls === undefined || scene.spec.tls.anyClient === true) return undefined;
  const { certificate = noCredentials } = own.uses;
  const isFit = certificate.state === "fit" && certificate.issuer !== noCa;
  return isFit ? undefined : outdated("needs a new certificate, which quorate cannot give it");
}

function unitFault(
  scene: ClientScene,
  listed: ClientWithFacts,
  now: Facts,
  scope: UpdateScope,
): ListedFault | undefined {
  const { client, own } = listed;
  const { because } = seenIn(scene, client.name)?.ownSettings ?? {};
  if (because === "not-loaded") return outdated("has an edited unit, which systemd has not loaded");
  if (because === "unexplained")
    return outdated(
      "runs with other etcd flags than its unit shows, although the unit has not changed since its start",
    );
  if (because === "written" && !usesOnlyBalancers(own))
    return outdated(`does not take its settings from ${client.paths.settings}, and quorate does not edit its unit`);
  if (settingsEdits(scene, listed).length > 0)
    return outdated(`does not read the certificates in ${client.paths.directory}, and quorate does not edit its unit`);
  const former = requiredFormerMembers(own, now).filter(
    (name) => scope === "restored" || now.members[name]?.listed === "absent",
  );
  if (former.length === 0) return undefined;
  const text = `needs the unit of ${namesText(former)}, which is no member any more`;
  return { ...outdated(text), advice: adviceForFormerUnits(scene, listed, now) };
}

/** A member that is only down is not the client's fault. */
function cutOf(scene: ClientScene, { client, own }: ClientWithFacts, now: Facts): string | undefined {
  const reach = reachOf(scene, client, now);
  if (isServed(reach)) return undefined;
  const { uses } = own;
  const { endpoints, presumed } = uses;
  const isListed = (url: string): boolean => scene.portsAt(now).some((port) => leadsTo(url, port, uses));
  const isLeft = endpoints.length > 0 && ![...endpoints, ...presumed].some(isListed);
  return isLeft ? `no member is at ${endpoints.join(", ")}` : Object.values(reach.obstacles)[0];
}

function configMapProblems(scene: ClientScene, now: Facts, scope: UpdateScope): ClientProblem[] {
  const { external } = scene.seen;
  const { name } = kubeadmConfigMap;
  if (external !== undefined && "why" in external) {
    const message = `the ConfigMap ${name} is left as it is: ${external.why}`;
    const next =
      "before `kubeadm upgrade` or `kubeadm join`, copy `etcd.external` into that ConfigMap from the kubeadm.yaml that quorate has put on the node";
    return [{ ...warning("E_CLIENT_UNSEEN", name, message), next }];
  }
  if (updateConfigMap(scope)(scene, now) === undefined) return [];
  const message = `the ConfigMap ${name} has an old \`etcd.external\`, which \`kubeadm upgrade\` would write into the manifests`;
  return [{ ...warning("E_CLIENT_OUTDATED", name, message), ...adviceFor(scene.spec, byHand`run ${quorate("up")}`) }];
}

export function listedProblemsAfter(spec: Spec, scene: ClientScene | undefined, plan: Plan): Problem[] {
  if (refused(plan) || plan.goal === "restore-undone") return [];
  if (plan.goal === "absent") return leftBehind(spec);
  if (scene === undefined) return [];
  const left = listedProblems(scene, plan.after, plan.goal === "restored" ? "restored" : "everything");
  const isNamed = ({ client, code }: Problem): boolean =>
    code !== "E_CLIENT_UNSEEN" && plan.problems.some((problem) => problem.client === client);
  const ofPrefix =
    plan.goal === "running" && scene.choices.clients !== "leave" ? prefixProblems(scene, plan.before) : [];
  const unnamed = left.filter((problem) => !isNamed(problem));
  return [...pauses(scene, plan), ...unidentified(scene, plan), ...ofPrefix, ...unnamed];
}

/** An etcd that is down looks like a balancer that is down, so the operator must say whose client the plan changes. */
function unidentified(scene: ClientScene, { stages, before }: Plan): ClientProblem[] {
  const changed = stages.flatMap(({ steps }) => steps.map(({ member }) => member));
  return clientsIn(scene.spec, before).flatMap(({ client: { name }, own }) => {
    const seen = scene.seen.hosts[name];
    if (!changed.includes(name) || seen === undefined || seen.state === "unknown") return [];
    const isIdentified = own.uses.endpoints.length > 0 || Object.keys(seen.answers).length > 0;
    if (isIdentified || own.balancers.length === 0) return [];
    const message = `${name} may use another etcd: no member of this cluster has answered at ${own.balancers.join(", ")}`;
    const next = "go on only if it is a client of this cluster; otherwise take the host out of `clients`";
    return [{ ...warning("E_CLIENT_UNSEEN", name, message), next }];
  });
}

/** The first restart of the only ready API server. */
function pauses(scene: ClientScene, { stages, before }: Plan): Problem[] {
  let now = before;
  for (const step of stages.flatMap(({ steps }) => steps)) {
    const listed = clientsIn(scene.spec, now).find(({ client }) => client.name === step.member);
    if (step.kind === "restart-client" && listed !== undefined && isOnlyReady(scene, listed, now))
      return [pauseBy(step)];
    now = effectOf(step, now);
  }
  return [];
}

function pauseBy({ member, relieved }: RestartClient): Problem {
  const common = { code: "E_LAST_API_SERVER", member: undefined, severity: "warn" } as const;
  if (relieved.length > 0)
    return { ...common, message: `the restart of ${member} waits until ${relieved.join(" or ")} is ready` };
  const message = `the restart of ${member} means a pause for Kubernetes' API`;
  return { ...common, message, next: "choose a quiet time; pods keep running" };
}

function leftBehind({ clients }: Spec): Problem[] {
  if (clients === undefined) return [];
  const message = `these clients lose their etcd and their data: ${clients.map(({ name }) => name).join(", ")}`;
  const next = "stop them yourself; quorate leaves them and their files alone";
  return [{ code: "E_CLIENT_CUT_OFF", member: undefined, message, severity: "warn", next }];
}
