/** Before a restore stops a member, every host shows that it can run the new one. */
import { join } from "node:path";
import type { Endpoint, MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { throwAwayUnit } from "../../../cluster-file/throw-away-unit.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { peersOf } from "../../observe/peer-routes.ts";
import { liveSet, trustPaths, trustRoot } from "../../observe/question.ts";
import type { Step } from "../../steps/kinds.ts";
import type { TrustStep, TryHost } from "../../steps/try-host.ts";
import { desiredOf } from "../desired.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { membersAt, restorationOf } from "../restoration.ts";
import { preparations } from "./restore-stage.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";

export const tryHosts: Rule = (request, now) => {
  const { snapshot, skipHostChecks } = restorationOf(request);
  if (snapshot === undefined || skipHostChecks === true) return undefined;
  const untried = membersAt(request, now, undefined).filter(({ name }) => now.found?.tried?.includes(name) !== true);
  return {
    title: "check that etcd can start on each host",
    steps: untried.map((member) => trialOf(request, now, member)),
  };
};

const isTrustStep = (step: Step): step is TrustStep =>
  step.kind === "install-trust" || step.kind === "renew-trust" || step.kind === "trust-cas";

function trialOf(request: PlanRequest, now: Facts, member: MemberSpec): TryHost {
  const { spec, version } = request;
  const trust = preparations(request, now)
    .filter((step) => step.member === member.name)
    .filter(isTrustStep);
  const staged = restorationOf(request).folders[member.name]?.[0]?.staged ?? "";
  const double = doubleOf(member, staged.replace(/staged$/, "trial"), trust.length > 0);
  const alone = { ...withQuickElection(withTrialLog(spec)), members: [double] };
  const { unit, bootstrap, owner } = desiredOf(alone, double, version, factsAbout(now, member).arch);
  const { state, data } = double.paths;
  const root = trustRoot(spec, double);
  const keepsKeys = trust.length > 0 && trust.every(({ kind }) => kind !== "install-trust");
  return {
    kind: "try-host",
    member: member.name,
    unit: { unit: throwAwayUnit("trial", spec.name), text: unit.text, path: state },
    folders: [
      ...[state, ...(trust.length > 0 ? [root] : [])].map((path) => ({ path, mode: "0755", ...owner })),
      { path: data, mode: "0700", owner: spec.service.user, group: spec.service.group },
    ],
    bootstrap: { ...bootstrap, mode: "0644", ...owner },
    ...(unit.variableFiles !== undefined && { variables: { variableFiles: unit.variableFiles, ...owner } }),
    temporary: [state, data],
    copy: keepsKeys ? { path: trustPaths(spec, member).live, to: liveSet(root) } : undefined,
    trust: trust.map((step) => ({ ...step, path: root })),
    certificate: spec.tls === undefined ? undefined : trustPaths(spec, double).texts.peer,
    peers: peersOf(spec, member),
  };
}

/** The member with folders of its own, on ports of the loopback address that the kernel chooses. */
function doubleOf(member: MemberSpec, data: string, hasOwnCertificates: boolean): MemberSpec {
  const state = join(member.paths.state, "trial");
  const certificates = hasOwnCertificates ? join(state, "certificates") : member.paths.certificates;
  return {
    ...member,
    client: onLoopback(member.client),
    peer: onLoopback(member.peer),
    metrics: undefined,
    paths: { ...member.paths, data, wal: undefined, walDir: undefined, state, certificates },
  };
}

function onLoopback(endpoint: Endpoint): Endpoint {
  const url = `${new URL(endpoint.url).protocol}//127.0.0.1:0`;
  return { address: "127.0.0.1", port: 0, url, listen: [url] };
}

/** Unless the supervisor learns that the member is ready, its log must show it. */
function withTrialLog(spec: Spec): Spec {
  if (supervisorOf(spec).knowsReadiness) return spec;
  const settings = Object.entries(spec.etcd.settings).filter(([name]) => !/^log-|log-rotation/.test(name));
  return { ...spec, etcd: { ...spec.etcd, settings: Object.fromEntries(settings) } };
}

/** With etcd's default timing, even a lone member waits up to a second for its election. The file's own is tried. */
function withQuickElection(spec: Spec): Spec {
  const quick = { "heartbeat-interval": "10", "election-timeout": "100" };
  if (Object.keys(quick).some((name) => name in spec.etcd.settings)) return spec;
  return { ...spec, etcd: { ...spec.etcd, settings: { ...spec.etcd.settings, ...quick } } };
}
