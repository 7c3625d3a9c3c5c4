import type { QuorateError } from "../../../base/errors/errors.ts";

/** The error's message as a clause about a host whose name stands before it already. */
export function whyOf(error: QuorateError, name: string): string {
  const why = error.about(name);
  if (error.code !== "E_SUDO_PASSWORD_NEEDED") return why;
  return `${why}; to be asked for it, add \`--become sudo-password\` to --ssh, or set \`ssh.become\` in the cluster file`;
}
