/** With `log_input`, sudo records everything that quorate sends to a host. */
import { acceptingLoggedInput } from "../../../base/errors/logged-input.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { reachableHost } from "../../observe/observation.ts";
import { joinsOnSnapshot } from "../../steps/first-log.ts";
import { kindOf, type Step } from "../../steps/kinds.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";

const membersKeys = "the members' private keys";

/** What a step sends that is secret, as a phrase. */
function secretOf(step: Step, { spec, observation }: HazardContext): string | undefined {
  const { member } = step;
  if (step.kind === "install-trust")
    return step.keysOn === "operator" && observation.trust[member]?.hasSuppliedKey !== true ? membersKeys : undefined;
  if (step.kind === "update-client" || step.kind === "restart-client")
    return step.user !== undefined && step.keepsKey !== true ? "a client's private key" : undefined;
  if (step.kind === "prepare-node") return "the private keys of the control plane";
  if (step.kind === "send-data" || step.kind === "copy-data") return "etcd's data";
  if (step.kind === "start-member" && step.joinsByLog === true)
    return joinsOnSnapshot(spec, (name) => observation.hosts[name], member) ? "etcd's data" : undefined;
  return writesVariables(step) ? "secret variables" : undefined;
}

function writesVariables(step: Step): boolean {
  if (step.kind === "try-host") return step.variables !== undefined;
  const units = step.kind === "install-unit" ? [step] : (kindOf(step).writes?.(step) ?? []);
  return units.some((unit) => "variableFiles" in unit && unit.variableFiles !== undefined);
}

function logsInput({ observation }: HazardContext, name: string): boolean {
  const client = observation.clients?.hosts[name];
  return (client?.state === "unknown" ? undefined : (client ?? reachableHost(observation, name)))?.logsInput === true;
}

/** One refusal for each kind of secret that a plan sends to such hosts; a warning once that is accepted. */
export function loggedInputHazards(context: HazardContext, { stages }: Plan): Problem[] {
  const { spec, observation } = context;
  const logged = stages.flatMap(({ steps }) => steps).filter(({ member }) => logsInput(context, member));
  const bySecret = Map.groupBy(logged, (step) => secretOf(step, context));
  return [...bySecret].flatMap(([secret, steps]): Problem[] => {
    if (secret === undefined) return [];
    const records = `sudo records its input on ${[...new Set(steps.map(({ member }) => member))].join(", ")}`;
    if (observation.acceptsLoggedInput === true) {
      const message = `${records}, so this plan writes ${secret} to sudo's log`;
      return [{ code: "E_SUDO_LOGS_INPUT", member: undefined, message, severity: "warn", next: "protect that log" }];
    }
    const isAvoidable = secret === membersKeys && spec.tls?.supplied === undefined;
    const remedy = acceptingLoggedInput(isAvoidable ? "set `tls.keys: host`, so that no key is sent; or " : "");
    const message = `${records}, so this plan would write ${secret} to sudo's log`;
    return [refuse("E_SUDO_LOGS_INPUT", undefined, message, adviceFor(spec, remedy))];
  });
}
