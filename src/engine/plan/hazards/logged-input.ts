/** With `log_input`, sudo records everything that quorate sends to a host. */
import { reachableHost } from "../../observe/observation.js";
import type { Step } from "../../steps/kinds.js";
import type { HazardContext } from "../hazards.js";
import type { Plan, Problem } from "../plan.js";

const sendsKeys = (step: Step): boolean => step.kind === "install-trust" && step.keysOn === "operator";

const sendsData = (step: Step): boolean => step.kind === "send-data";

/** Warnings for the secrets that a plan sends to such hosts. */
export function loggedInputHazards({ spec, observation }: HazardContext, { stages }: Plan): Problem[] {
  const logged = stages
    .flatMap(({ steps }) => steps)
    .filter(({ member }) => reachableHost(observation, member)?.logsInput === true);
  const exempt = "add `Defaults:USER !log_input` for quorate's user to the sudoers, or log in as root";
  const warn = (steps: readonly Step[], what: string, next: string): Problem[] => {
    const hosts = [...new Set(steps.map(({ member }) => member))].join(", ");
    const message = `sudo records its input on ${hosts}, so this plan writes ${what} to sudo's log`;
    return steps.length === 0
      ? []
      : [{ code: "E_SUDO_LOGS_INPUT", member: undefined, message, severity: "warn", next }];
  };
  const onHost = spec.tls?.supplied === undefined ? "set `tls.keys: host`, so that no key is sent; or " : "";
  return [
    ...warn(logged.filter(sendsKeys), "the members' private keys", `${onHost}${exempt}`),
    ...warn(logged.filter(sendsData), "all data of the snapshot", exempt),
  ];
}
