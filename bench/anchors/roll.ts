/** A rolling restart as the operator would script it. */
import { join } from "node:path";
import type { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";

/** Restarts one member after the other over ssh, and waits for its health with etcdctl. @returns milliseconds */
export async function rollByScript(operator: Operator): Promise<number> {
  const { lab } = operator;
  const exported = await operator.quorate(["export", "etcdctl"]);
  if (exported.code !== 0) throw new Error(said(exported));
  const script = [
    exported.stdout,
    'etcdctl=$1; shift; for address in "$@"; do',
    '  ssh -F "$QUORATE_SSH_CONFIG" "root@$address" systemctl restart etcd',
    '  until ETCDCTL_ENDPOINTS="https://$address:2379" "$etcdctl" endpoint health; do sleep 0.1; done',
    "done",
  ].join("\n");
  const addresses = lab.hosts.map(({ address }) => address);
  const argv = ["sh", "-ec", script, "roll", join(operator.etcd, "etcdctl"), ...addresses];
  const ended = await lab.run(argv, { cwd: operator.folder, timeout: 300_000 });
  if (ended.code !== 0) throw new Error(said(ended));
  return ended.took;
}
