/** The advice where sudo would record a secret, for a plan and for the adapter of a host. */
import { repeating } from "./advice.ts";
import type { Remedy } from "./remedy.ts";

/** @param otherWay avoids sending the secret, as a clause that ends with "; or " */
export const acceptingLoggedInput = (otherWay = ""): Remedy =>
  repeating`${otherWay}add \`Defaults:USER !log_input\` for quorate's user to the sudoers; or, to send it anyway, run the same command with --accept-logged-input, or write \`accept-logged-input: true\` in the cluster file`;
