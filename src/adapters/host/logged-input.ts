/** With `log_input`, sudo records everything that quorate sends to a host. No secret is sent there unless accepted. */
import { QuorateError } from "../../base/errors/errors.ts";
import { acceptingLoggedInput } from "../../base/errors/logged-input.ts";
import type { HostAction } from "./action.ts";

/** Whether the action carries a private key, a secret variable or etcd's data. */
export function sendsSecret(action: HostAction): boolean {
  if (action.do === "put-file") return action.isSecret === true;
  if (action.do === "add-file") return action.mode.endsWith("00");
  return action.do === "receive-file" || action.do === "receive-changes" || action.do === "write-in-work-copy";
}

export const loggedInputRefusal = (host: string): QuorateError =>
  new QuorateError("E_SUDO_LOGS_INPUT", `sudo records its input on ${host}, so no key or data is sent there`, {
    where: host,
    remedies: [acceptingLoggedInput()],
  });
